---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: "${name}-runs"
  labels: {garrison/keep: "true"}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 10Gi}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: "${slot}"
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
      labels: {garrison/cluster: "${name}", garrison/role: server, garrison/slot: "${slot}"}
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
          image: ${image}
          args: ["--credentials", "/etc/garrison", "--config", ${run}]
          env: ${env}
          resources:
            requests: {cpu: "1", memory: 2Gi, ephemeral-storage: 2Gi}
            limits: {memory: 4Gi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: credentials, mountPath: /etc/garrison, readOnly: true}
            - {name: runs, mountPath: /runs}
          workingDir: /runs
      volumes:
        - name: credentials
          secret: {secretName: "${slot}", defaultMode: 288} # r--r-----
        - name: runs
          persistentVolumeClaim: {claimName: "${name}-runs"}
