{{ $slot := printf "%s-ps-0" .Release.Name }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: "{{ $.Release.Name }}-runs"
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: "{{ $.Values.storage }}"}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: "{{ $slot }}"
spec:
  backoffLimit: 6
  # A mistake in the options, or a model that diverged, would fail again
  podFailurePolicy:
    rules:
      - action: FailJob
        onExitCodes: {operator: In, values: [2, 3]}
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
          args: ["--credentials", "/etc/garrison", "--config", {{ $.Values.run | toJson | toJson }}]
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
