# Answers to lessons/exams/ckad.yaml, by task. `edit` replaces text in the model solution; `run` replaces all of it.
wrong:
  cronjob: {points: 2, edit: {"45 4": "45 *", "jobTemplate:\n    spec: {activeDeadlineSeconds: 90}": "startingDeadlineSeconds: 90"}}
  sidecar: {points: 3, edit: {"- name: radio\n        volumeMounts: [{name: log, mountPath: /var/log/radio}]": "- name: radio"}}
  volume: {points: 5, edit: {"type: Recreate, rollingUpdate: null": "rollingUpdate: {maxSurge: 0, maxUnavailable: 1}"}}
  rollback: {points: 2, edit: {" --to-revision=2": ""}}
  canary: {points: 2, edit: {"service fares app=fares": "service fares app=fares,track=stable"}}
  helm: {points: 0, edit: {" --reuse-values": "", "helm uninstall sessions": "kubectl delete deployment,statefulset,service --all"}}
  kustomize: {points: 3, run: ["kubectl -n staging create deployment test-kiosk --image=nginx:1.28 --replicas=2"]}
  probes: {points: 0, edit: {"9090": "8080"}}
  crash: {points: 0, edit: {" | grep FATAL": "", "valueFrom:\n            configMapKeyRef: {name: customs-settings, key: harbor-code}": "value: NB-204"}}
  old-api: {points: 0, run: ["kubectl -n lost-property create deployment desk --image=nginx:1.27 --replicas=2"]}
  config: {points: 3, edit: {"mountPath: /etc/terminal": "mountPath: /etc/terminal/token"}}
  security: {points: 1, edit: {"seccompProfile: {type: RuntimeDefault}": "privileged: false"}}
  account: {points: 2, edit: {"--role=dispatcher": "--clusterrole=edit"}}
  quota: {points: 4, edit: {"cpu=100m": "cpu=200m"}}
  ingress: {points: 6, edit: {"/arrivals*": "/arrivals"}}
  policy: {points: 0, edit: {"      namespaceSelector:": "    - namespaceSelector:"}}
shortcut:
  cronjob: {points: 4, edit: {"--from=cronjob/tide-table": "--image=busybox:1.37 -- echo tide table ready"}}
  helm: {points: 3, edit: {"helm uninstall sessions": "kubectl delete secret,service --all"}}
  config: {points: 3, edit: {"RETRIES=4": "RETRIES=4 --from-literal=token=blue-anchor-71", "secret: {secretName: terminal}": "configMap: {name: checkout}"}}
  security: {points: 0, edit: {"kubectl label namespace crew pod-security.kubernetes.io/enforce=restricted": "true", "RuntimeDefault": "Unconfined"}}
  ingress:
    points: 5
    edit:
      "targetPort: 8080}]'": "targetPort: 80}]'; kubectl -n timetable set env deployment/departures PORT=80"
      "set selector service arrivals app=arrivals": "label pod -l app=arrivals fixed=yes; kubectl -n timetable set selector service arrivals fixed=yes"
other:
  cronjob: {edit: {"45 4": "45 04", "-- echo tide table ready": "-- sh -c 'echo tide table ready'"}}
  sidecar: {edit: {"[tail, -F, /var/log/radio/radio.log]": "[sh, -c, \"touch /var/log/radio/radio.log; tail -n+1 -f /var/log/radio/radio.log\"]"}}
  volume: {edit: {"2Gi": "2048Mi"}}
  canary: {edit: {"s/track: stable/track: canary/; ": "", "kubectl -n fares set selector service fares app=fares": "true"}}
  helm: {edit: {"--reuse-values": "--set service.type=NodePort", "uninstall sessions": "uninstall sessions --keep-history"}}
  kustomize:
    run:
    - mkdir ~/kiosk/staging && cd ~/kiosk/staging && kustomize create --resources ../base --namespace staging --nameprefix test- && kustomize edit set image nginx:1.28 && kustomize edit set replicas kiosk=2 && kubectl apply -k . && cd
  probes: {edit: {"startupProbe:\n          httpGet: {path: /, port: 9090}\n          periodSeconds: 2\n          failureThreshold: 30": "ports: [{name: http, containerPort: 9090}]", "port: 9090}": "port: http}", "failureThreshold: 2": "failureThreshold: 2\n          initialDelaySeconds: 20"}}
  config: {edit: {"envFrom: [{configMapRef: {name: checkout}}]": "env: [{name: CURRENCY, valueFrom: {configMapKeyRef: {name: checkout, key: CURRENCY}}}, {name: RETRIES, valueFrom: {configMapKeyRef: {name: checkout, key: RETRIES}}}]", "mountPath: /etc/terminal": "mountPath: /etc/terminal/token, subPath: token"}}
  security: {edit: {"          runAsNonRoot: true\n          runAsUser: 10001\n": "", "      containers:": "      securityContext: {runAsNonRoot: true, runAsUser: 10001}\n      containers:"}}
  account: {edit: {"kind: Role": "kind: ClusterRole", "--role": "--clusterrole"}}
  quota:
    run:
    - |
      kubectl -n cargo apply -f - <<EOF
      apiVersion: v1
      kind: LimitRange
      metadata: {name: defaults}
      spec:
        limits: [{type: Container, default: {memory: 150M}, defaultRequest: {cpu: 0.15, memory: 80M}}]
      EOF
    - kubectl -n cargo rollout restart deployment loader
  policy: {edit: {"{kubernetes.io/metadata.name: gates}": "{team: gates}", "kubectl -n passengers apply": "kubectl label namespace gates team=gates; kubectl -n passengers apply"}}
