# Completes the commands and flags of quorate. Source this file in bash, or in zsh after compinit.
[ -z "${ZSH_VERSION:-}" ] || { autoload -U +X bashcompinit && bashcompinit; }

# The program's own script replaces this function on first use, so that a new shell starts no JVM.
_quorate() {
  local script
  script=$("${COMP_WORDS[0]}" completion 2>/dev/null) && [ -n "$script" ] && eval "$script" && _quorate
}
complete -o default -F _quorate quorate ./quorate
