
# Completes the names of buckets and objects, and leaves all else to the function above.
_complete_kittenfs_names() {
  local line=${COMP_LINE:0:$COMP_POINT} rests rest
  # The full stop keeps an empty line at the end, which stands for the word as it is.
  if [[ $line != *kv:* && $line != *bucket* ]] ||
    ! rests=$("${COMP_WORDS[0]}" generate-completion --line="$line" 2>/dev/null && echo .); then
    _complete_kittenfs "$@"
    # These commands take local files, too.
    case ${BASH_VERSION:+${COMP_WORDS[1]}} in cp | mv | diff | mirror | backup | restore) compopt -o default ;; esac
    return
  fi
  COMPREPLY=()
  while IFS= read -r rest; do COMPREPLY+=("$2$rest"); done < <(printf %s "${rests%.}")
  if [ -n "${BASH_VERSION:-}" ]; then
    compopt +o default
    if [[ ${COMPREPLY[0]:-} == */ ]]; then compopt -o nospace; fi
  fi
}

# zsh has no compopt, so it gets the space after a finished word as part of that word.
_complete_kittenfs_in_zsh() {
  local word
  local -a spaced
  _complete_kittenfs_names "$@"
  for word in "${COMPREPLY[@]}"; do
    if [[ $word == */ ]]; then spaced+=("$word"); else spaced+=("$word "); fi
  done
  COMPREPLY=("${spaced[@]}")
}

if [ -n "${BASH_VERSION:-}" ]; then
  complete -F _complete_kittenfs_names -o default kittenfs
else
  complete -F _complete_kittenfs_in_zsh -o default -o nospace kittenfs
fi
