{{ range $index := until (int .Values.nodes) }}
{{ $slot := printf "%s-workers-%d" $.Release.Name $index }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: "{{ $slot }}"
spec:
  serviceName: "{{ $.Release.Name }}"
  replicas: 1
  selector:
    matchLabels: {garrison/slot: "{{ $slot }}"}
  template:
    metadata:
      labels: {garrison/cluster: "{{ $.Release.Name }}", garrison/role: node, garrison/slot: "{{ $slot }}"}
    spec:
      # A machine that fails or lies does so for all of its nodes
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {garrison/cluster: "{{ $.Release.Name }}", garrison/role: node}
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: garrison
          image: {{ required "image: name the one built from the Dockerfile" $.Values.image | toJson }}
          # An idle node that ended would only be restarted, so it waits for as long as its certificate lasts
          args: ["--credentials", "/etc/garrison", "--config", {{ $.Values.run | toJson | replace "$" "$$" | toJson }}, "--lease=31536000"]
          env: {{ include "garrison.env" (list $ "worker" $index) }}
          resources: {{ $.Values.resources | toJson }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: credentials, mountPath: /etc/garrison, readOnly: true}
            - {name: cache, mountPath: /cache}
      volumes:
        - name: credentials
          secret: {secretName: "{{ $slot }}", defaultMode: 288} # r--r-----
        - {name: cache, emptyDir: {}}
{{ end }}
