{{/* A pod's variables, given the chart's context, the type of its task and its index. Kubernetes halves the doubled dollar signs. */}}
{{- define "garrison.env" -}}
{{- $top := index . 0 -}}
{{- $name := $top.Release.Name -}}
{{- $workers := list -}}
{{- range until (int $top.Values.nodes) -}}
{{- $workers = append $workers (printf "%s-workers-%d-0.%s:7000" $name . $name) -}}
{{- end -}}
{{- $cluster := dict "ps" (list (printf "%s-ps-0-0.%s:7000" $name $name)) "worker" $workers -}}
{{- $config := dict "cluster" $cluster "task" (dict "type" (index . 1) "index" (index . 2)) -}}
{{- $cache := list (dict "name" "XDG_CACHE_HOME" "value" (ternary "/runs/cache" "/cache" (eq (index . 1) "ps"))) -}}
{{- range $top.Values.env -}}
{{- if eq .name "XDG_CACHE_HOME" }}{{ $cache = list }}{{ end -}}
{{- end -}}
{{- append (concat $cache $top.Values.env) (dict "name" "TF_CONFIG" "value" (toJson $config)) | toJson | replace "$" "$$" -}}
{{- end -}}
