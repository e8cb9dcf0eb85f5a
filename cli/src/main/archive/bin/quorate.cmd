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
if "%~1"=="node" set "QUORATE_COMMAND=quorate node"
set "QUORATE_OPTIONS=command.options"
for %%c in (node cluster play sweep choose compare drive delays) do if "%~1"=="%%c" set "QUORATE_OPTIONS=node.options"
set "QUORATE_GC=-XX:+UseSerialGC"
if "%~1"=="node" set "QUORATE_GC="
"%QUORATE_JAVA%" "@%~dp0..\lib\%QUORATE_OPTIONS%" %QUORATE_GC% -jar "%~dp0..\lib\quorate.jar" %*
exit /b %ERRORLEVEL%
