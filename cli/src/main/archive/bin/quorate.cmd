@echo off
rem Runs a command of Quorate. See quorate help.
setlocal DisableDelayedExpansion
set "QUORATE_JAVA=java.exe"
if defined JAVA_HOME set "QUORATE_JAVA=%JAVA_HOME:"=%\bin\java.exe"
if exist "%QUORATE_JAVA%" goto run
if not defined JAVA_HOME where /q java.exe && goto run
echo quorate: found no java.exe: install Java 17 or newer, and put it on PATH or set JAVA_HOME 1>&2
exit /b 2

:run
set "QUORATE_COMMAND=quorate"
set "QUORATE_LIB=%~dp0..\lib"
set "QUORATE_PROFILE=short"
for /f "usebackq eol=# tokens=1,3" %%a in ("%QUORATE_LIB%\commands.txt") do if "%%a"=="%~1" set "QUORATE_PROFILE=%%b"
set "QUORATE_OPTIONS=%QUORATE_LIB%\%QUORATE_PROFILE%.options"
if not exist "%QUORATE_OPTIONS%" set "QUORATE_OPTIONS=%QUORATE_LIB%\node.options"
set QUORATE_COMMON="@%QUORATE_LIB%\command.options"
set _JAVA_OPTIONS 2>nul | findstr /r "+Use[A-Za-z1]*GC\>" >nul && set QUORATE_COMMON=%QUORATE_COMMON% -XX:-UseSerialGC
if "%QUORATE_PROFILE%"=="node" set "QUORATE_COMMON="
if "%QUORATE_PROFILE%"=="node" for %%v in (%MAX_VALUE_BYTES%) do if %%v gtr 1048576 (
  set | findstr /r "JAVA.*_OPTIONS=.*+Use[A-Za-z1]*GC\>" >nul || set "QUORATE_COMMON=-XX:+UseSerialGC"
)
rem Java refuses a minimum above the user's maximum.
set "QUORATE_LAST="
set | findstr /r "JAVA.*_OPTIONS=.*MaxHeapFreeRatio" >nul && set "QUORATE_LAST=-XX:MinHeapFreeRatio=0"
rem Java exits with 1 if it cannot start. Where 1 is a finding about data, the command exits with 101 instead.
set "QUORATE_STATUS="
for %%c in (diff verify) do if "%%c"=="%~1" set "QUORATE_STATUS=-Dquorate.statusForOne=101"
"%QUORATE_JAVA%" %QUORATE_STATUS% %QUORATE_COMMON% "@%QUORATE_LIB%\output.options" "@%QUORATE_OPTIONS%" %QUORATE_LAST% -jar "%QUORATE_LIB%\quorate.jar" %*
if defined QUORATE_STATUS if %ERRORLEVEL% equ 1 exit /b 2
if defined QUORATE_STATUS if %ERRORLEVEL% equ 101 exit /b 1
exit /b %ERRORLEVEL%
