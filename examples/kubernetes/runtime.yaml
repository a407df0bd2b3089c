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
              template:
                spec:
                  restartPolicy: OnFailure
                  automountServiceAccountToken: false
                  securityContext: {runAsUser: 10001, fsGroup: 10001, fsGroupChangePolicy: OnRootMismatch}
                  containers:
                    - name: node
                      image: garrison
                      workingDir: /shared
                      env:
                        - {name: GARRISON_SIZE, value: "4"}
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
