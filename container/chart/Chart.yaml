apiVersion: v2
name: grevy
description: A cluster of Grevy, a BPMN engine that is compatible with Camunda 8
type: application
version: 2.2.0
appVersion: 2.2.0
# From this version on, a pod of a StatefulSet has its index as a label.
kubeVersion: '>=1.28.0-0'
