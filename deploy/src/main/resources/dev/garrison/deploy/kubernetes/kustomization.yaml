apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [secrets.yaml, network.yaml, nodes.yaml, server.yaml]
