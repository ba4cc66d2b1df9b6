{{/*
`helm upgrade --reuse-values` replaces values.yaml by that of the installed chart, so newer values have no defaults. This adds them.
Every template that reads such a value begins with it. When you add a value whose default is not empty, raise defaultsVersion.
*/}}
{{- define "grevy.defaults" -}}
{{- $defaults := .Files.Get "defaults.yaml" | fromYaml -}}
{{- if lt (int .Values.defaultsVersion) (int $defaults.defaultsVersion) -}}
{{- /* A request or a limit that is missing was removed by the user. */ -}}
{{- $_ := unset $defaults.connectors "resources" -}}
{{- include "grevy.addMissing" (list .Values (omit $defaults "resources")) -}}
{{- end -}}
{{- end -}}

{{/* Unlike `merge`, this keeps a value that is false, 0 or null. */}}
{{- define "grevy.addMissing" -}}
{{- $values := first . -}}
{{- range $key, $default := last . -}}
{{- if not (hasKey $values $key) -}}
{{- $_ := set $values $key $default -}}
{{- else if and (kindIs "map" $default) (kindIs "map" (get $values $key)) -}}
{{- include "grevy.addMissing" (list (get $values $key) $default) -}}
{{- end -}}
{{- end -}}
{{- end -}}
