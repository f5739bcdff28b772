# Sourced by bin/site, in the root of the checkout. Each function prints a page of what the programs say of themselves.

help_of() { # PROGRAM [VERB]...
  REGISTRAR_CLASSPATH= REGISTRAR_JAVA_OPTS= "bin/$1" "${@:2}" --help || fail "bin/$* --help has failed; see above"
}

print_flags() {
  printf '# All flags\n\nThis is the output of `reference-master --help`.\n\n```text\n'
  help_of reference-master
  echo '```'
}

print_verbs() {
  printf '# All verbs\n\nThis is the output of `registrar --help`, and of each verb with `--help`.\n'
  print_verb
}

print_verb() { # [VERB]...
  local help verb
  help=$(help_of registrar "$@")
  printf '\n## %s\n\n```text\n%s\n```\n' "registrar${*:+ $*}" "$help"
  # Only the first help groups its verbs under several headings.
  for verb in $( { (($#)) && sed -n '/^Commands:/,$p' || cat; } <<<"$help" | sed -nE 's/^  ([a-z][a-z-]*)  .*/\1/p'); do
    print_verb "$@" "$verb"
  done
}

print_routes() { # TITLE FILE
  printf '# %s\n\nThis page is made from the OpenAPI description. The one at `/openapi.json` also has the schemas.\n\n' "$1"
  # The reference master's file refers to components of the admin port's.
  jq -rs '
    (.[0].components * .[1].components) as $components
    | def resolved: if ."$ref" then (."$ref" | split("/")) as $path | $components[$path[2]][$path[3]] else . end;
      def text: gsub("(?<sign>[<*_\\[])"; "\\\(.sign)");
    .[1] | (.info.description // "" | text), (.paths | to_entries[] | .key as $route | .value | to_entries[]
      | "\n## `\(.key | ascii_upcase) \($route)`\n",
        (.value
          | "\(.summary | text). \(.description // "" | text)\n",
            ([.security[]?[][]] | unique | select(length > 0) | "- Role: \(join(" or "))"),
            (.parameters[]? | resolved | "- `\(.name)` in the \(.in): \(.description // "" | text)"),
            (.requestBody.description // empty | "- Body: \(text)"),
            (.responses | to_entries[] | "- Status \(.key): \(.value | resolved | .description | text)")))
  ' "$admin_routes" "$2"
}

admin_routes=admin/src/main/resources/io/registrar/admin/internal/route/openapi.json
master_routes=server/reference-master/src/main/resources/openapi.json
