---
# Mounts the server's volume for kubectl cp, which cannot reach a pod that has ended. Apply it by itself.
apiVersion: v1
kind: Pod
metadata:
  name: "${name}-files"
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  enableServiceLinks: false
  # Only one machine can mount the volume. This is a preference, since the server may have ended
  affinity:
    podAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {garrison/cluster: "${name}", garrison/role: server}
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    fsGroup: 10001
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: files
      image: ${image}
      command: [sleep, "86400"]
      resources:
        requests: {cpu: 100m, memory: 64Mi}
        limits: {memory: 256Mi}
      securityContext:
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
      volumeMounts:
        - {name: runs, mountPath: /runs}
      workingDir: /runs
  volumes:
    - name: runs
      persistentVolumeClaim: {claimName: "${name}-runs"}
