# Sourced by bin/release: what Maven Central asks for and only the project's owner can supply. None of it has a default
# but the group, and none of it is committed: it is written into the copy that is built.

group=io.registrar
namespace= url= scm= developers= key=

take_owners_option() {
  local value=${1#*=} address='^https?://[^[:space:]]+$' person='^([^<>]*[^<> ]) <([^<>@ ]+@[^<> ]+)>$'
  case $1 in
    --namespace=*)
      [[ $value =~ ^[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)+$ ]] || misused "--namespace needs a groupId, not '$value'"
      namespace=$value group=$value ;;
    --url=*)
      [[ $value =~ $address ]] || misused "--url needs an http or https address, not '$value'"
      url=$(as_xml "$value") ;;
    --scm=*)
      [[ $value =~ $address ]] || misused "--scm needs an http or https address, not '$value'"
      scm=$(as_xml "$value") ;;
    --developer=*)
      [[ $value =~ $person ]] || misused "--developer needs 'NAME <EMAIL>', not '$value'"
      developers+="<developer><name>$(as_xml "${BASH_REMATCH[1]}")</name>"
      developers+="<email>$(as_xml "${BASH_REMATCH[2]}")</email></developer>" ;;
    --key=?*) key=$value ;;
    --namespace | --url | --scm | --developer | --key | --key=) misused "${1%=} needs a value, as in ${1%=}=VALUE" ;;
    *) misused "there is no option $1" ;;
  esac
}

as_xml() {
  printf '%s\n' "$1" | sed 's/&/\&amp;/g; s/</\&lt;/g; s/>/\&gt;/g'
}

# Into each POM, because a module that inherits an address appends its own name to it.
write_owner_into_poms() {
  local file elements=${url:+<url>$url</url>}${developers:+<developers>$developers</developers>}
  if [ -n "$scm" ]; then
    elements+="<scm><connection>scm:git:$scm</connection>"
    elements+="<developerConnection>scm:git:$scm</developerConnection><url>$scm</url></scm>"
  fi
  for file in $(find . -name pom.xml -not -path '*/src/*') package/src/archive.xml; do
    ELEMENTS=$elements GROUP=$group awk '
      { gsub(/>io\.registrar<\/groupId/, ">" ENVIRON["GROUP"] "</groupId")
        gsub(/>io\.registrar<\/excludeGroupIds/, ">" ENVIRON["GROUP"] "</excludeGroupIds")
        gsub(/clude>io\.registrar:/, "clude>" ENVIRON["GROUP"] ":")
        print }
      /^  <description>.*<\/description>$/ && ENVIRON["ELEMENTS"] != "" { print "  " ENVIRON["ELEMENTS"] }
    ' "$file" >"$file.new"
    mv "$file.new" "$file"
  done
}

say_what_central_lacks() {
  local lacks=()
  [[ $version != *-SNAPSHOT ]] || lacks+=("a version without -SNAPSHOT: set the revision in pom.xml")
  [ -n "$namespace" ] || lacks+=("--namespace: your word that Central has verified $group, or another group, as yours")
  [ -n "$url" ] || lacks+=("--url: the project's home page")
  [ -n "$scm" ] || lacks+=("--scm: the public git repository")
  [ -n "$developers" ] || lacks+=("--developer: at least one name with an email address")
  [ -n "$key" ] || lacks+=("--key: the GnuPG key that signs the files")
  if ((${#lacks[@]})); then
    echo "The repository serves for local use. Maven Central would lack:"
    printf '  %s\n' "${lacks[@]}"
  else
    echo "The repository has what Maven Central requires. Nothing was uploaded."
  fi
}
