# Completes the commands and flags of quorate, as its help lists them. Source this file in bash, or in zsh after compinit.
if [ -n "${ZSH_VERSION:-}" ]; then
  autoload -U +X bashcompinit && bashcompinit
fi

_quorate() {
  local program=${COMP_WORDS[0]} word=${COMP_WORDS[COMP_CWORD]} names=
  if [ "$COMP_CWORD" -eq 1 ]; then
    names=$("$program" help 2>/dev/null | sed -n 's/^  \([a-z][a-z]*\) .*/\1/p')
  elif [[ $word = -* ]]; then
    names=$("$program" "${COMP_WORDS[1]}" --help 2>/dev/null | sed -n 's/^ *\(-., \)\{0,1\}\(--[a-z][a-z0-9-]*\).*/\2/p')
  fi
  # shellcheck disable=SC2207 # the names have no spaces
  COMPREPLY=($(compgen -W "$names" -- "$word"))
}
complete -o default -F _quorate quorate ./quorate
