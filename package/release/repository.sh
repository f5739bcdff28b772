# Sourced by bin/release: lays out what was built as a Maven repository. Maven's own deploy would put the time into the
# metadata and into a snapshot's file names, and would write below ~/.m2.

# coordinate ELEMENT POM: the project's own value, which is the one indented once.
coordinate() {
  sed -n "s|^  <$1>\(.*\)</$1>\$|\1|p" "$2"
}

# Maven writes a published.pom for each module that is published. The parent is left out, because those POMs do not
# name it.
collect_repository() {
  local pom artifact folder name jar
  for pom in $(find . -mindepth 3 -path '*/target/published.pom'); do
    artifact=$(coordinate artifactId "$pom")
    name=$artifact-$version
    folder=$1/${group//.//}/$artifact/$version
    mkdir -p "$folder"
    cp "$pom" "$folder/$name.pom"
    [ "$(coordinate packaging "$pom")" != pom ] || continue
    for jar in "${pom%/*}/$name"{,-sources,-javadoc}.jar; do
      [ -f "$jar" ] || fail "$artifact is published, but $jar was not built; build it, or set maven.deploy.skip there"
    done
    for jar in "${pom%/*}/$name"*.jar; do
      [[ $jar == *-tests.jar ]] || cp "$jar" "$folder"
    done
  done
}

check_dependencies_are_in() {
  local ours=$1/${group//.//} pom needed
  for pom in "$ours"/*/*/*.pom; do
    for needed in $(files_needed_by "$pom"); do
      [ -f "$ours/$needed" ] ||
        fail "${pom##*/} depends on ${needed##*/}, which is not published; publish that, or remove the dependency"
    done
  done
}

# Our own files that a POM names as dependencies, managed ones included, as paths below the group's folder.
files_needed_by() {
  awk -F '[<>]' -v group="$group" -v version="$version" '
    $2 == "dependency" { split("", element); element["type"] = "jar" }
    $2 ~ /^(groupId|artifactId|classifier|type)$/ && !excluding { element[$2] = $3 }
    $2 ~ /^\/?exclusions$/ { excluding = $2 == "exclusions" }
    $2 == "/dependency" && element["groupId"] == group {
      if (element["type"] == "test-jar") { element["type"] = "jar"; element["classifier"] = "tests" }
      suffix = (element["classifier"] == "" ? "" : "-" element["classifier"]) "." element["type"]
      print element["artifactId"] "/" version "/" element["artifactId"] "-" version suffix
    }
  ' "$1"
}

# Writes a file's checksums beside it, and its signature if there is a key.
seal() {
  local algorithm
  for algorithm in md5 sha1 sha256; do
    "${algorithm}sum" <"$1" | cut -d ' ' -f 1 >"$1.$algorithm"
  done
  [ -z "$key" ] || gpg --quiet --armor --local-user "$key" --detach-sign -- "$1" ||
    fail "GnuPG could not sign ${1##*/} with '$key'; see its message above"
}
