{{ $slot := printf "%s-ps-0" .Release.Name }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: "{{ $.Release.Name }}-runs"
  annotations: {helm.sh/resource-policy: keep}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: "{{ $.Values.storage }}"}
---
apiVersion: batch/v1
kind: Job
metadata:
  # A Job cannot be changed, so an upgrade replaces it
  name: "{{ $slot }}{{ if .Release.IsUpgrade }}-{{ .Release.Revision }}{{ end }}"
spec:
  backoffLimit: 6
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions: [{type: DisruptionTarget, status: "True"}]
      # A model that diverged would do so again. Status 2 is retried: it may be a failed download
      - action: FailJob
        onExitCodes: {operator: In, values: [3]}
  template:
    metadata:
      labels: {garrison/cluster: "{{ $.Release.Name }}", garrison/role: server, garrison/slot: "{{ $slot }}"}
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 70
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
          args: ["--credentials", "/etc/garrison", "--config", {{ $.Values.run | toJson | replace "$" "$$" | toJson }}]
          env: {{ include "garrison.env" (list $ "ps" 0) }}
          resources: {{ $.Values.resources | toJson }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: credentials, mountPath: /etc/garrison, readOnly: true}
            - {name: runs, mountPath: /runs}
          workingDir: /runs
      volumes:
        - name: credentials
          secret: {secretName: "{{ $slot }}", defaultMode: 288} # r--r-----
        - name: runs
          persistentVolumeClaim: {claimName: "{{ $.Release.Name }}-runs"}
