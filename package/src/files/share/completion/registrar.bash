# Completion of verbs, flags and values for reference-master, registrar and agent-fleet. Source this file in bash (3.2
# or newer) or zsh.
#
# The programs are asked for it (--help), once in a shell, so the flags of storages in ext are known too.

# _registrar_offers FLAG PROGRAM [WORD]...: sets offers to the flag's values, or without a flag to the verbs and flags
# that may follow the words.
_registrar_offers() {
  local flag=$1 asked each
  local -a line
  line=("$2")
  shift 2
  for each in "$@"; do
    case $each in '' | -* | *[!a-z-]*) break ;; esac
    line+=("$each")
  done

  asked=_registrar_$(printf '%s ' "${line[@]}" | cksum | tr -dc 0-9)
  eval "offers=\${$asked-}"
  if [[ -z $offers ]]; then
    offers=$("${line[@]}" --help 2>/dev/null | sed -nE \
      -e 's/^ +(-[a-z], )?(--[a-z_-]+(=[^ ]*)?).*/\2/p' \
      -e 's/^(--registry=[a-z_]+):$/\1/p' \
      -e 's/^  ([a-z][a-z-]*)  +[A-Z].*/\1/p')
    eval "$asked=\$offers"
  fi

  if [[ -n $flag ]]; then
    offers=$(tr '|' ' ' <<<"$offers" | awk -F= -v flag="$flag" '$1 == flag {print $2}' | tr ' ' '\n' | grep -x '[a-z_]*')
  else
    offers=$(sed 's/=.*/=/' <<<"$offers" | sort -u)
  fi
}

_registrar() {
  local word=${COMP_WORDS[COMP_CWORD]} flag='' offers offer
  # --flag=value is three words since bash 4, and one before; all versions replace the value alone.
  if [[ $word == --*=* ]]; then
    flag=${word%%=*} word=${word#*=}
  elif [[ $word == "=" ]]; then
    flag=${COMP_WORDS[COMP_CWORD - 1]} word=
  elif ((COMP_CWORD > 1)) && [[ ${COMP_WORDS[COMP_CWORD - 1]} == "=" ]]; then
    flag=${COMP_WORDS[COMP_CWORD - 2]}
  fi
  _registrar_offers "$flag" "${COMP_WORDS[@]:0:$COMP_CWORD}"
  COMPREPLY=()
  for offer in $(compgen -W "$offers" -- "$word"); do
    COMPREPLY+=("$offer")
  done
  if [[ ${#COMPREPLY[@]} -gt 0 && ${COMPREPLY[0]} != *= ]]; then
    compopt +o nospace 2>/dev/null || COMPREPLY=("${COMPREPLY[@]/%/ }") # bash 3 has no compopt
  elif [[ ${#COMPREPLY[@]} -eq 0 ]]; then
    compopt +o nospace 2>/dev/null # the shell offers files
  fi
}

_registrar_zsh() {
  local flag='' offers offer found=''
  if [[ $PREFIX == --*=* ]]; then
    flag=${PREFIX%%=*}
    compset -P 1 '*='
  fi
  _registrar_offers "$flag" "${words[@]:0:$((CURRENT - 1))}"
  for offer in $(printf '%s' "$offers"); do
    case $offer in
      *=) compadd -S '' -- "$offer" ;;
      *) compadd -- "$offer" ;;
    esac && found=yes
  done
  [[ -n $found ]] || _files
}

if [[ -n ${ZSH_VERSION:-} ]]; then
  typeset -f compdef >/dev/null || { autoload -U compinit && compinit; }
  compdef _registrar_zsh reference-master registrar agent-fleet
else
  complete -o default -o nospace -F _registrar reference-master registrar agent-fleet
fi
