# For Kubeflow Trainer v2. Pod 0 is the parameter server. The pods meet in a volume that all of them mount:
# create the claim garrison-shared, ReadWriteMany, first. A TrainJob gives the runner's options as args, and
# sets GARRISON_SIZE if it changes numNodes.
apiVersion: trainer.kubeflow.org/v1alpha1
kind: ClusterTrainingRuntime
metadata:
  name: garrison
  labels: {trainer.kubeflow.org/framework: garrison}
spec:
  mlPolicy: {numNodes: 4}
  template:
    spec:
      replicatedJobs:
        - name: node
          template:
            metadata:
              labels: {trainer.kubeflow.org/trainjob-ancestor-step: trainer}
            spec:
              podFailurePolicy:
                rules:
                  - action: Ignore
                    onPodConditions: [{type: DisruptionTarget, status: "True"}]
                  # After these, the nodes have ended
                  - action: FailJob
                    onExitCodes: {operator: In, values: [2, 3]}
              template:
                spec:
                  restartPolicy: Never
                  terminationGracePeriodSeconds: 70
                  automountServiceAccountToken: false
                  securityContext:
                    runAsNonRoot: true
                    runAsUser: 10001
                    fsGroup: 10001
                    fsGroupChangePolicy: OnRootMismatch
                    seccompProfile: {type: RuntimeDefault}
                  containers:
                    - name: node
                      image: garrison
                      workingDir: /shared
                      resources:
                        requests: {cpu: "1", memory: 2Gi, ephemeral-storage: 2Gi}
                        limits: {memory: 4Gi}
                      securityContext:
                        allowPrivilegeEscalation: false
                        capabilities: {drop: [ALL]}
                      env:
                        - {name: GARRISON_SIZE, value: "4"}
                        - {name: XDG_CACHE_HOME, value: /shared/cache}
                        - name: GARRISON_RANK
                          valueFrom:
                            fieldRef: {fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']"}
                        - name: GARRISON_HOST
                          valueFrom:
                            fieldRef: {fieldPath: status.podIP}
                      volumeMounts:
                        - {name: shared, mountPath: /shared}
                  volumes:
                    - name: shared
                      persistentVolumeClaim: {claimName: garrison-shared}
