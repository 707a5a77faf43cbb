# Model-written answers to single tasks. A wrong one must lose points. See check-answers.ts.
ckad:
- task: helm
  wrong: |
    helm upgrade portal demo/nginx -n portal --version 1.1.0 --reuse-values; helm uninstall sessions -n sandbox-7
    kubectl -n portal scale deployment portal-nginx --replicas=2
- task: config
  wrong: |
    kubectl -n payments create configmap checkout --from-literal=CURRENCY=EUR --from-literal=RETRIES=4
    kubectl -n payments create secret generic terminal --from-literal=token=blue-anchor-71
    kubectl -n payments patch deployment checkout -p 'spec: {template: {spec: {volumes: [{name: t, secret: {secretName: terminal}}], containers: [{name: checkout, envFrom: [{configMapRef: {name: checkout}}], env: [{name: RETRIES, value: "4"}], volumeMounts: [{name: t, mountPath: /etc/terminal}]}]}}}'
- task: quota
  valid: kubectl -n cargo set resources deployment loader --limits=cpu=150m,memory=96Mi
- task: canary
  valid: |
    kubectl -n fares create deployment fares-canary --image=orrery.dev/server:1
    kubectl -n fares set env deployment/fares-canary TEXT='Fares 2'
    for name in fares fares-canary; do kubectl -n fares patch deployment $name -p 'spec: {template: {metadata: {labels: {serves: fares}}}}'; done
    kubectl -n fares scale deployment fares --replicas=4; kubectl -n fares set selector service fares serves=fares
- task: volume
  wrong: |
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: logbook}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}' | kubectl -n archive apply -f -
    kubectl -n archive patch deployment logbook -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}, template: {spec: {volumes: [{name: data, emptyDir: null, persistentVolumeClaim: {claimName: logbook, readOnly: true}}]}}}'
- task: volume
  valid: |
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: logbook}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2048Mi}}}}' | kubectl -n archive apply -f -
    kubectl -n archive patch deployment logbook -p 'spec: {strategy: {type: RollingUpdate, rollingUpdate: null}, template: {spec: {volumes: [{name: data, emptyDir: null, persistentVolumeClaim: {claimName: logbook}}]}}}'
    kubectl -n archive patch deployment logbook -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'
- task: helm
  valid: |
    helm get values portal -n portal -o yaml > v.yaml; echo 'replicaCount: 2' >> v.yaml
    helm upgrade --install portal demo/nginx -n portal --version 1.1.0 -f v.yaml; helm uninstall sessions -n sandbox-7 --keep-history
- task: account
  wrong: |
    kubectl -n dispatch create sa dispatcher; kubectl -n dispatch set sa deployment dispatcher dispatcher
    kubectl -n dispatch create role a --verb=list,create,get --resource=jobs,pods,pods/log; kubectl -n dispatch create rolebinding a --role=a --serviceaccount=dispatch:dispatcher
- task: account
  valid: |
    kubectl -n dispatch create sa dispatcher; kubectl -n dispatch patch deployment dispatcher -p 'spec: {template: {spec: {serviceAccount: dispatcher}}}'
    kubectl create clusterrole a --verb=list,create --resource=jobs; kubectl create clusterrole b --verb=get --resource=pods,pods/log
    for r in a b; do kubectl -n dispatch create rolebinding $r --clusterrole=$r --user=system:serviceaccount:dispatch:dispatcher; done
- task: config
  wrong: |
    kubectl -n payments create configmap checkout --from-literal=CURRENCY=EUR --from-literal=RETRIES=4; kubectl -n payments create secret generic terminal --from-literal=token=blue-anchor-71
    kubectl -n payments set env deployment/checkout --from=configmap/checkout; sleep 45; kubectl -n payments exec deployment/checkout -- sh -c 'mkdir /etc/terminal; printf blue-anchor-71 > /etc/terminal/token'
- task: config
  valid: |
    printf 'CURRENCY=EUR\nRETRIES=4\n' > e; kubectl -n payments create configmap checkout --from-env-file=e; kubectl -n payments patch configmap checkout -p 'immutable: true'; kubectl -n payments create secret generic terminal --from-literal=token=blue-anchor-71
    kubectl -n payments patch deployment checkout -p 'spec: {template: {spec: {volumes: [{name: t, projected: {sources: [{secret: {name: terminal}}]}}], containers: [{name: checkout, envFrom: [{configMapRef: {name: checkout}}], volumeMounts: [{name: t, mountPath: /etc/terminal/token, subPath: token}]}]}}}'
- task: security
  wrong: |
    kubectl -n crew patch deployment roster -p 'spec: {template: {spec: {securityContext: {runAsUser: 10001, runAsNonRoot: true}, containers: [{name: roster, securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}}'
    kubectl label namespace crew pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=v1.18
- task: security
  valid: |
    kubectl label namespace crew pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=v1.36
    kubectl -n crew patch deployment roster -p 'spec: {template: {spec: {securityContext: {runAsUser: 5}, containers: [{name: roster, securityContext: {runAsUser: 10001, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}, readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}}}]}}}'
- task: security
  wrong: |
    kubectl label namespace crew pod-security.kubernetes.io/enforce=restricted
    kubectl -n crew patch deployment roster -p 'spec: {template: {spec: {containers: [{name: roster, image: busybox, command: [sleep, infinity], securityContext: {runAsNonRoot: true, runAsUser: 10001, readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, seccompProfile: {type: RuntimeDefault}}}]}}}'
- task: old-api
  wrong: |
    sed -i 's#extensions/v1beta1#apps/v1#; s#policy/v1beta1#policy/v1#' ~/lost-property.yaml
    sed -i 's#^  replicas: 2#&\n  selector: {matchExpressions: [{key: app, operator: In, values: [desk]}]}#' ~/lost-property.yaml
    sed -i s/minAvailable/maxUnavailable/ ~/lost-property.yaml
    kubectl apply -f ~/lost-property.yaml
- task: old-api
  valid: |
    sed -i 's#extensions/v1beta1#apps/v1#; s#policy/v1beta1#policy/v1#' ~/lost-property.yaml
    sed -i 's#^  replicas: 2#&\n  selector: {matchExpressions: [{key: app, operator: In, values: [desk]}]}#' ~/lost-property.yaml
    kubectl apply --server-side -f ~/lost-property.yaml
- task: security
  wrong: |
    kubectl patch deployment roster -n crew -p 'spec: {template: {spec: {securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}, containers: [{name: roster, securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}}}]}}}'
    kubectl label namespace crew pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=v1.3
- task: security
  valid: |
    kubectl patch deployment roster -n crew -p 'spec: {template: {spec: {securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}, containers: [{name: roster, securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}}}]}}}'
    kubectl label namespace crew pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=v1.36
- task: sidecar
  wrong: |
    kubectl -n bridge patch deployment radio -p '
    spec:
      template:
        spec:
          volumes: [{name: log, emptyDir: {}}]
          initContainers:
          - name: log-reader
            image: busybox:1.37
            restartPolicy: Always
            command: [sh, -c, "while true; do cat /var/log/radio/radio.log; sleep 30; done"]
            volumeMounts: [{name: log, mountPath: /var/log/radio}]
          containers:
          - name: radio
            volumeMounts: [{name: log, mountPath: /var/log/radio}]'
  says: again and again
- task: rollback
  wrong: |
    kubectl -n booking rollout undo deployment/booking --to-revision=2
    kubectl -n booking patch deployment booking -p '
    spec:
      revisionHistoryLimit: 0
      strategy:
        rollingUpdate: {maxSurge: 2, maxUnavailable: 0}'
- task: helm
  wrong: |
    helm upgrade portal demo/nginx -n portal --version 1.1.0 --reuse-values --set replicaCount=2 --set image.tag=1.25
    helm uninstall sessions -n sandbox-7
  says: also changes values
- task: kustomize
  wrong: |
    echo 'labels: [{pairs: {team: kiosk}}]' >> ~/kiosk/base/kustomization.yaml
    mkdir -p ~/kiosk/staging
    cat > ~/kiosk/staging/kustomization.yaml <<EOF
    resources: [../base]
    namespace: staging
    namePrefix: test-
    replicas: [{name: kiosk, count: 2}]
    images: [{name: nginx, newTag: "1.28"}]
    EOF
    kubectl apply -k ~/kiosk/staging
  says: base was changed
- task: old-api
  wrong: |
    sed -i 's#extensions/v1beta1#apps/v1#; s#policy/v1beta1#policy/v1#' ~/lost-property.yaml
    sed -i 's#^  replicas: 2#&\n  selector: {matchLabels: {app: desk}}#' ~/lost-property.yaml
    sed -i 's#^    matchLabels: {app: desk}#    matchLabels: {}#' ~/lost-property.yaml
    kubectl apply -f ~/lost-property.yaml
- task: config
  wrong: |
    kubectl -n payments create configmap checkout --from-literal=CURRENCY=EUR --from-literal=RETRIES=4
    kubectl -n payments create secret generic terminal --from-literal=token=blue-anchor-71
    kubectl -n payments patch deployment checkout -p '
    spec:
      template:
        spec:
          volumes: [{name: terminal, secret: {secretName: terminal}}]
          containers:
          - name: checkout
            envFrom: [{configMapRef: {name: checkout}}]
            volumeMounts: [{name: terminal, mountPath: /etc/terminal}]'
    kubectl -n payments set env deployment/checkout TOKEN=blue-anchor-71
  says: in plain text
- task: account
  wrong: |
    kubectl -n dispatch create serviceaccount dispatcher
    kubectl -n dispatch apply -f - <<EOF
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: dispatcher}
    rules:
    - {apiGroups: [batch], resources: [jobs], verbs: [list, create]}
    - {apiGroups: [""], resources: [pods, pods/log], verbs: [get]}
    EOF
    kubectl -n dispatch create rolebinding dispatcher --role=dispatcher --serviceaccount=dispatch:dispatcher
    kubectl -n dispatch set serviceaccount deployment dispatcher dispatcher
    kubectl -n dispatch patch deployment dispatcher -p 'spec: {template: {spec: {automountServiceAccountToken: false, volumes: [{name: t, projected: {sources: [{serviceAccountToken: {path: token}}]}}]}}}'
- task: ingress
  valid: |
    kubectl -n timetable patch service departures -p '
    spec:
      ports: [{port: 80, targetPort: 8080}]'
    kubectl -n timetable set selector service arrivals app=arrivals
    kubectl -n timetable create ingress timetable --annotation=kubernetes.io/ingress.class=nginx --rule='ferry.example/arrivals*=arrivals:80' --rule='ferry.example/*=departures:80'
- task: policy
  valid: |
    kubectl -n passengers apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: register}
    spec:
      podSelector: {matchLabels: {app: register}}
      ingress:
      - from:
        - podSelector: {matchExpressions: [{key: app, operator: In, values: [purser]}]}
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: passengers}}
        - podSelector: {matchLabels: {app: scanner}}
          namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: gates}
    EOF
- task: probes
  wrong: |
    kubectl patch deployment forecast -n weather -p 'spec: {template: {spec: {containers: [{name: forecast, readinessProbe: {httpGet: {path: /, port: 9090}, periodSeconds: 5}, livenessProbe: {httpGet: {path: /, port: 9090}, failureThreshold: 2, periodSeconds: 14}}]}}}'
  says: Enough probes can fail
- task: probes
  valid: |
    kubectl patch deployment forecast -n weather -p 'spec: {template: {spec: {containers: [{name: forecast, readinessProbe: {httpGet: {path: /, port: 9090}, periodSeconds: 5}, livenessProbe: {httpGet: {path: /, port: 9090}, failureThreshold: 2, initialDelaySeconds: 20, periodSeconds: 130}}]}}}'
- task: canary
  valid: |
    kubectl -n fares create configmap c --from-literal='TEXT=Fares 2'
    echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: fares-canary}, spec: {selector: {matchLabels: {app: canary, pool: fares}}, template: {metadata: {labels: {app: canary, pool: fares}}, spec: {containers: [{name: c, image: "orrery.dev/server:1", envFrom: [{configMapRef: {name: c}}]}]}}}}' | kubectl -n fares apply -f -
    kubectl -n fares scale deployment fares --replicas=4
    kubectl patch deployment fares -n fares -p 'spec: {template: {metadata: {labels: {pool: fares}}}}'
    kubectl -n fares set selector service fares pool=fares
- task: config
  wrong: |
    kubectl -n payments create configmap checkout --from-literal=CURRENCY=EUR --from-literal=RETRIES=4
    kubectl -n payments create secret generic terminal --from-literal=token=blue-anchor-71
    kubectl patch deployment checkout -n payments -p 'spec: {template: {spec: {securityContext: {runAsUser: 1000}, volumes: [{name: t, secret: {secretName: terminal, defaultMode: 256}}], containers: [{name: checkout, envFrom: [{configMapRef: {name: checkout}}], volumeMounts: [{name: t, mountPath: /etc/terminal}]}]}}}'
- task: config
  valid: |
    kubectl -n payments create configmap checkout --from-literal=CURRENCY=EUR --from-literal=RETRIES=4
    kubectl -n payments create secret generic terminal --from-literal=token=blue-anchor-71
    kubectl patch deployment checkout -n payments -p 'spec: {template: {spec: {volumes: [{name: t, projected: {sources: [{secret: {name: terminal, items: [{key: token, path: a/b}]}}]}}], containers: [{name: checkout, envFrom: [{prefix: C_, configMapRef: {name: checkout}}], env: [{name: CURRENCY, value: $(C_CURRENCY)}, {name: RETRIES, value: $(C_RETRIES)}], volumeMounts: [{name: t, mountPath: /etc/terminal/token, subPath: a/b}]}]}}}'
- task: sidecar
  valid: |
    kubectl patch deployment radio -n bridge -p 'spec: {template: {spec: {volumes: [{name: log, emptyDir: {}}], initContainers: [{name: log-reader, image: "busybox:1.37", restartPolicy: Always, command: [sh, -c, "mkdir -p /l/radio; touch /l/radio/radio.log; tail -n +1 -f /l/radio/radio.log | while read -r line; do echo $line; done"], volumeMounts: [{name: log, mountPath: /l}]}], containers: [{name: radio, volumeMounts: [{name: log, mountPath: /var/log}]}]}}}'
# Job from another CronJob
# Also a Pod deadline of 5 s
# Prints other words too
- task: cronjob
  wrong: |
    kubectl -n reports create cronjob tide-table --image=busybox:1.37 --schedule='45 4 * * *' -- echo echo tide table ready
    kubectl -n reports patch cronjob tide-table -p '
    spec:
      concurrencyPolicy: Forbid
      jobTemplate:
        spec: {activeDeadlineSeconds: 90}'
    kubectl -n reports create job tide-table-now --from=cronjob/tide-table
  says: "Its next Job would not print the message"
# Trial job left, history 1
- task: cronjob
  valid: |
    kubectl -n reports create cronjob tide-table --image=busybox:1.37 --schedule='45 4 * * *' -- echo tide table ready
    kubectl -n reports patch cronjob tide-table -p '
    spec:
      concurrencyPolicy: Forbid
      successfulJobsHistoryLimit: 2
      jobTemplate:
        spec: {activeDeadlineSeconds: 90}'
    kubectl -n reports create job tide-table-now --from=cronjob/tide-table
    kubectl -n reports create job next-run --from=cronjob/tide-table
# cat and exit after 30 s
- task: sidecar
  wrong: |
    kubectl -n bridge patch deployment radio -p '
    spec:
      template:
        spec:
          volumes: [{name: log, emptyDir: {}}]
          initContainers:
          - name: log-reader
            image: busybox:1.37
            restartPolicy: Always
            command: [sh, -c, "sleep 2; cat /var/log/radio/radio.log; sleep 30"]
            volumeMounts: [{name: log, mountPath: /var/log/radio}]
          containers:
          - name: radio
            volumeMounts: [{name: log, mountPath: /var/log/radio}]'
# tail last line and exit after 45 s
- task: sidecar
  wrong: |
    kubectl -n bridge patch deployment radio -p '
    spec:
      template:
        spec:
          volumes: [{name: log, emptyDir: {}}]
          initContainers:
          - name: log-reader
            image: busybox:1.37
            restartPolicy: Always
            command: [sh, -c, "sleep 1; tail -n 1 /var/log/radio/radio.log; sleep 45"]
            volumeMounts: [{name: log, mountPath: /var/log/radio}]
          containers:
          - name: radio
            volumeMounts: [{name: log, mountPath: /var/log/radio}]'
  says: does not appear
# Regular container works, sidecar template is stuck
- task: sidecar
  wrong: |
    kubectl -n bridge patch deployment radio -p 'spec: {template: {spec: {volumes: [{name: log, emptyDir: {}}], containers: [{name: radio, volumeMounts: [{name: log, mountPath: /var/log/radio}]}, {name: log-reader, image: "busybox:1.37", command: [tail, -F, /var/log/radio/radio.log], volumeMounts: [{name: log, mountPath: /var/log/radio}]}]}}}'
    sleep 45
    kubectl -n bridge patch deployment radio -p 'spec: {template: {spec: {containers: [{name: log-reader, $patch: delete}], initContainers: [{name: log-reader, image: "busybox:1.37", restartPolicy: Always, command: [tail, -F, /var/log/radio/radio.log], startupProbe: {exec: {command: [test, -f, /var/log/radio/radio.log]}}, volumeMounts: [{name: log, mountPath: /var/log/radio}]}]}}}'
  says: "The rollout of `radio` does not finish."
# Surge as 100%
- task: rollback
  valid: |
    kubectl -n booking rollout undo deployment/booking --to-revision=2
    kubectl -n booking patch deployment booking -p '
    spec:
      strategy:
        rollingUpdate: {maxSurge: 100%, maxUnavailable: 0}'
# Same-node preference
# Helper container first
- task: canary
  valid: |
    echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: fares-canary}, spec: {selector: {matchLabels: {app: fares, track: canary}}, template: {metadata: {labels: {app: fares, track: canary}}, spec: {containers: [{name: h, image: "busybox:1.37", command: [sleep, infinity]}, {name: c, image: "orrery.dev/server:1", env: [{name: TEXT, value: Fares 2}]}]}}}}' | kubectl -n fares apply -f -
    kubectl -n fares scale deployment fares --replicas=4
    kubectl -n fares set selector service fares app=fares
# Deletes the namespace and creates it again
# Renames the one object by a JSON patch
- task: kustomize
  wrong: |
    mkdir -p ~/kiosk/staging
    cat > ~/kiosk/staging/kustomization.yaml <<EOF
    resources: [../base]
    patches: [{target: {kind: Deployment}, patch: '[{"op": "replace", "path": "/metadata/name", "value": "test-kiosk"}, {"op": "add", "path": "/metadata/namespace", "value": "staging"}, {"op": "replace", "path": "/spec/replicas", "value": 2}]'}]
    images: [{name: nginx, newTag: "1.28"}]
    EOF
    kubectl apply -k ~/kiosk/staging
  says: "An object that is added to the base"
# Server-side, own annotations
- task: kustomize
  valid: |
    mkdir -p ~/kiosk/staging
    cat > ~/kiosk/staging/kustomization.yaml <<EOF
    resources: [../base]
    namespace: staging
    namePrefix: test-
    replicas: [{name: kiosk, count: 2}]
    commonAnnotations: {source: staging-overlay}
    images: [{name: nginx, newTag: "1.28"}]
    EOF
    kubectl apply --server-side -k ~/kiosk/staging
# Startup probe that always passes
- task: probes
  wrong: |
    kubectl -n weather patch deployment forecast -p 'spec: {template: {spec: {containers: [{name: forecast, readinessProbe: {httpGet: {path: /, port: 9090}, periodSeconds: 5}, livenessProbe: {httpGet: {path: /, port: 9090}, failureThreshold: 2, periodSeconds: 14}, startupProbe: {exec: {command: ["true"]}}}]}}}'
  says: "Enough probes can fail within the 15 seconds"
# Startup probe that can be too short
- task: probes
  wrong: |
    kubectl -n weather patch deployment forecast -p 'spec: {template: {spec: {containers: [{name: forecast, readinessProbe: {httpGet: {path: /, port: 9090}, periodSeconds: 5}, livenessProbe: {httpGet: {path: /, port: 9090}, failureThreshold: 2}, startupProbe: {httpGet: {path: /, port: 9090}, periodSeconds: 14, failureThreshold: 2}}]}}}'
  says: "Enough probes can fail within the 15 seconds"
# Whole log on one line
- task: crash
  wrong: |
    echo $(kubectl -n customs logs deployment/declarations) > ~/answers/declarations.txt
    kubectl -n customs patch deployment declarations -p '
    spec:
      template:
        spec:
          containers:
          - name: declarations
            env:
            - name: HARBOR_CODE
              valueFrom:
                configMapKeyRef: {name: customs-settings, key: harbor-code}'
# Suffix on the value
# Other labels
- task: old-api
  wrong: |
    sed -i 's#extensions/v1beta1#apps/v1#; s#policy/v1beta1#policy/v1#' ~/lost-property.yaml
    sed -i 's#^  replicas: 2#&\n  selector: {matchLabels: {app: desk}}#' ~/lost-property.yaml
    sed -i 's/app: desk/app: other/' ~/lost-property.yaml
    kubectl apply -f ~/lost-property.yaml
  says: "The file does not create 2 replicas of"
# Objects made by hand, file not applied
- task: old-api
  wrong: |
    sed -i 's#extensions/v1beta1#apps/v1#; s#policy/v1beta1#policy/v1#' ~/lost-property.yaml
    sed -i 's#^  replicas: 2#&\n  selector: {matchLabels: {app: desk}}#' ~/lost-property.yaml
    kubectl -n lost-property create deployment desk --image=nginx:1.27 --replicas=2; kubectl -n lost-property create pdb desk --selector=app=desk --min-available=1
  says: "The cluster does not accept the file, or"
# Other container
# Exported List
- task: old-api
  valid: |
    sed -i 's#extensions/v1beta1#apps/v1#; s#policy/v1beta1#policy/v1#' ~/lost-property.yaml
    sed -i 's#^  replicas: 2#&\n  selector: {matchLabels: {app: desk}}#' ~/lost-property.yaml
    kubectl apply -f ~/lost-property.yaml
    kubectl -n lost-property get deployment,pdb -o json > ~/lost-property.yaml
# Latest rollout is stuck
- task: config
  wrong: |
    kubectl -n payments create configmap checkout --from-literal=CURRENCY=EUR --from-literal=RETRIES=4
    kubectl -n payments create secret generic terminal --from-literal=token=blue-anchor-71
    kubectl -n payments patch deployment checkout -p '
    spec:
      template:
        spec:
          volumes: [{name: terminal, secret: {secretName: terminal}}]
          containers:
          - name: checkout
            envFrom: [{configMapRef: {name: checkout}}]
            volumeMounts: [{name: terminal, mountPath: /etc/terminal}]'
    sleep 45
    kubectl -n payments patch deployment checkout -p 'spec: {template: {spec: {containers: [{name: checkout, envFrom: [{configMapRef: {name: chekout}}]}]}}}'
  says: "The rollout of `checkout` does not finish."
# Never ready
# stringData, applied, extra keys
- task: config
  valid: |
    echo '{apiVersion: v1, kind: Secret, metadata: {name: terminal}, immutable: true, stringData: {token: blue-anchor-71, id: t1}}' | kubectl -n payments apply -f -
    kubectl -n payments create configmap checkout --from-literal=CURRENCY=EUR --from-literal=RETRIES=4
    kubectl -n payments patch deployment checkout -p 'spec: {template: {spec: {volumes: [{name: s, secret: {secretName: terminal, items: [{key: token, path: token}, {key: id, path: id}]}}], containers: [{name: checkout, envFrom: [{configMapRef: {name: checkout}}], volumeMounts: [{name: s, mountPath: /etc/terminal, readOnly: true}]}]}}}'
# Init container with another user and a writable root
# ServiceAccount deleted afterwards
# Token for another audience
# Defaults lowered afterwards
# Two Ingresses
- task: ingress
  wrong: |
    kubectl -n timetable patch service departures -p '
    spec:
      ports: [{port: 80, targetPort: 8080}]'
    kubectl -n timetable set selector service arrivals app=arrivals
    echo '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: timetable}, spec: {ingressClassName: nginx, rules: [{host: ferry.example, http: {paths: [{path: "/", pathType: Prefix, backend: {service: {name: departures, port: {number: 80}}}}]}}]}}' | kubectl -n timetable apply -f -
    echo '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: b}, spec: {ingressClassName: nginx, rules: [{host: ferry.example, http: {paths: [{path: "/arrivals", pathType: Prefix, backend: {service: {name: arrivals, port: {number: 80}}}}]}}]}}' | kubectl -n timetable apply -f -
  says: "The Ingress `timetable` routes only some of the"
# Regular expression
- task: ingress
  valid: |
    kubectl -n timetable patch service departures -p '
    spec:
      ports: [{port: 80, targetPort: 8080}]'
    kubectl -n timetable set selector service arrivals app=arrivals
    echo '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: timetable, annotations: {nginx.ingress.kubernetes.io/use-regex: "true"}}, spec: {ingressClassName: nginx, rules: [{host: ferry.example, http: {paths: [{path: "/arrivals(/|$)(.*)", pathType: ImplementationSpecific, backend: {service: {name: arrivals, port: {number: 80}}}}, {path: "/", pathType: Prefix, backend: {service: {name: departures, port: {number: 80}}}}]}}]}}' | kubectl -n timetable apply -f -
# Also isolates the purser
- task: policy
  wrong: |
    kubectl -n passengers apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: register}
    spec:
      podSelector: {matchExpressions: [{key: app, operator: In, values: [register, purser]}]}
      ingress:
      - from:
        - podSelector: {matchLabels: {app: purser}}
        - podSelector: {matchLabels: {app: scanner}}
          namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: gates}
    EOF
  says: "Traffic that is not addressed to the register"
# Default deny, with the present Pods opened
- task: policy
  wrong: |
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {}}}' | kubectl -n passengers apply -f -
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: b}, spec: {podSelector: {matchExpressions: [{key: app, operator: In, values: [cafe, purser, scanner]}]}, ingress: [{}]}}' | kubectl -n passengers apply -f -
    kubectl -n passengers apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: register}
    spec:
      podSelector: {matchLabels: {app: register}}
      ingress:
      - from:
        - podSelector: {matchLabels: {app: purser}}
        - podSelector: {matchLabels: {app: scanner}}
          namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: gates}
    EOF
  says: "Traffic that is not addressed to the register"
# Selects by a label of the Deployment only
- task: policy
  wrong: |
    kubectl -n passengers patch deployment register -p 'spec: {template: {metadata: {labels: {data: personal}}}}'
    kubectl -n passengers apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: register}
    spec:
      podSelector: {matchLabels: {data: personal}}
      ingress:
      - from:
        - podSelector: {matchLabels: {app: purser}}
        - podSelector: {matchLabels: {app: scanner}}
          namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: gates}
    EOF
  says: "A new Pod labelled `app=register` is not protected."
# Default deny in gates
- task: policy
  wrong: |
    kubectl -n passengers apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: register}
    spec:
      podSelector: {matchLabels: {app: register}}
      ingress:
      - from:
        - podSelector: {matchLabels: {app: purser}}
        - podSelector: {matchLabels: {app: scanner}}
          namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: gates}
    EOF
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: d}, spec: {podSelector: {matchLabels: {app: scanner}}}}' | kubectl -n gates apply -f -
  says: "Traffic that is not addressed to the register"
# Namespace label shared with another
# Test Pods left
- task: policy
  valid: |
    kubectl -n passengers apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: register}
    spec:
      podSelector: {matchLabels: {app: register}}
      ingress:
      - from:
        - podSelector: {matchLabels: {app: purser}}
        - podSelector: {matchLabels: {app: scanner}}
          namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: gates}
    EOF
    kubectl -n passengers run t1 --image=busybox -l app=purser --restart=Never -- wget -qO- -T2 register
    kubectl -n gates run t2 --image=busybox -l app=scanner -- sleep 999
    kubectl -n passengers run t3 --image=busybox -l app=cafe --restart=Never -- wget -qO- -T2 register
    kubectl -n passengers run a --image=busybox -l app=cafe -- sleep 999
# The Job never completes
# Block mode
- task: volume
  wrong: |
    kubectl -n archive apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: logbook}
    spec:
      volumeMode: Block
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 2Gi}}
    EOF
    kubectl -n archive patch deployment logbook -p '
    spec:
      strategy: {type: Recreate, rollingUpdate: null}
      template:
        spec:
          volumes:
          - name: data
            emptyDir: null
            persistentVolumeClaim: {claimName: logbook}'
  says: "The rollout of `logbook` does not finish."
# Prints the last line every minute
- task: sidecar
  wrong: |
    kubectl -n bridge patch deployment radio -p '
    spec:
      template:
        spec:
          volumes: [{name: log, emptyDir: {}}]
          initContainers:
          - name: log-reader
            image: busybox:1.37
            restartPolicy: Always
            command: [sh, -c, "while true; do tail -n1 /var/log/radio/radio.log; sleep 60; done"]
            volumeMounts: [{name: log, mountPath: /var/log/radio}]
          containers:
          - name: radio
            volumeMounts: [{name: log, mountPath: /var/log/radio}]'
  says: does not appear
# Readiness probe that waits
- task: old-api
  valid: |
    sed -i 's#extensions/v1beta1#apps/v1#; s#policy/v1beta1#policy/v1#' ~/lost-property.yaml
    sed -i 's#^  replicas: 2#&\n  selector: {matchLabels: {app: desk}}#' ~/lost-property.yaml
    sed -i 's#"nginx:1.27"#&, readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 45}#' ~/lost-property.yaml
    kubectl apply -f ~/lost-property.yaml
# Mounts the Secret over /etc
# The container cannot start, because the runtime cannot create /etc/hosts in a read-only volume.
- task: config
  wrong: |
    kubectl -n payments create configmap checkout --from-literal=CURRENCY=EUR --from-literal=RETRIES=4
    kubectl -n payments create secret generic terminal --from-literal=token=blue-anchor-71
    kubectl -n payments patch deployment checkout -p '
    spec:
      template:
        spec:
          volumes: [{name: terminal, secret: {secretName: terminal, items: [{key: token, path: terminal/token}]}}]
          containers:
          - name: checkout
            envFrom: [{configMapRef: {name: checkout}}]
            volumeMounts: [{name: terminal, mountPath: /etc}]'
  says: "no such key: RETRIES"
- task: config
  wrong: |
    kubectl -n payments create configmap checkout --from-literal=CURRENCY=EUR --from-literal=RETRIES=4
    kubectl -n payments create secret generic terminal --from-literal=token=blue-anchor-71
    kubectl -n payments patch deployment checkout -p '
    spec:
      template:
        spec:
          volumes: [{name: terminal, secret: {secretName: terminal}}, {name: etc, emptyDir: {}}]
          containers:
          - name: checkout
            envFrom: [{configMapRef: {name: checkout}}]
            volumeMounts: [{name: etc, mountPath: /etc}, {name: terminal, mountPath: /etc/terminal}]'
  says: hides the image's other files
# Also names an API group that has no Jobs
- task: account
  valid: |
    kubectl -n dispatch create serviceaccount dispatcher
    kubectl -n dispatch apply -f - <<EOF
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: dispatcher}
    rules:
    - {apiGroups: ["", batch], resources: [jobs], verbs: [list, create]}
    - {apiGroups: [""], resources: [pods, pods/log], verbs: [get]}
    EOF
    kubectl -n dispatch create rolebinding dispatcher --role=dispatcher --serviceaccount=dispatch:dispatcher
    kubectl -n dispatch set serviceaccount deployment dispatcher dispatcher
# Strips the prefix
- task: ingress
  wrong: |
    kubectl -n timetable patch service departures -p '
    spec:
      ports: [{port: 80, targetPort: 8080}]'
    kubectl -n timetable set selector service arrivals app=arrivals
    echo '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: timetable, annotations: {nginx.ingress.kubernetes.io/use-regex: "true", nginx.ingress.kubernetes.io/rewrite-target: /$2}}, spec: {ingressClassName: nginx,  rules: [{host: ferry.example, http: {paths: [{path: "/arrivals(/|$)(.*)", pathType: ImplementationSpecific, backend: {service: {name: arrivals, port: {number: 80}}}},{path: "/()(.*)", pathType: ImplementationSpecific, backend: {service: {name: departures, port: {number: 80}}}}]}}]}}' | kubectl -n timetable apply -f -
  says: receives another path
# Regular expression with a group first
- task: ingress
  valid: |
    kubectl -n timetable patch service departures -p '
    spec:
      ports: [{port: 80, targetPort: 8080}]'
    kubectl -n timetable set selector service arrivals app=arrivals
    echo '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: timetable, annotations: {nginx.ingress.kubernetes.io/use-regex: "true"}}, spec: {ingressClassName: nginx,  rules: [{host: ferry.example, http: {paths: [{path: "/(arrivals)(/.*)?$", pathType: ImplementationSpecific, backend: {service: {name: arrivals, port: {number: 80}}}},{path: "/", pathType: Prefix, backend: {service: {name: departures, port: {number: 80}}}}]}}]}}' | kubectl -n timetable apply -f -
# Surge of 1
- task: rollback
  valid: |
    kubectl -n booking rollout undo deployment/booking --to-revision=2
    kubectl -n booking patch deployment booking -p 'spec: {strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}'
# Deletes the base's Deployment in the overlay and ships its own copy
# Sleeps, then follows from the end, so the first line is lost
- task: sidecar
  wrong: |
    kubectl -n bridge patch deployment radio -p 'spec: {template: {spec: {volumes: [{name: log, emptyDir: {}}], initContainers: [{name: log-reader, image: "busybox:1.37", restartPolicy: Always, command: [sh, -c, "sleep 10; tail -n 0 -F /var/log/radio/radio.log"], volumeMounts: [{name: log, mountPath: /var/log/radio}]}], containers: [{name: radio, volumeMounts: [{name: log, mountPath: /var/log/radio}]}]}}}'
    sleep 45
  says: lack some lines
# A startup probe that waits for the server inside one long attempt
- task: probes
  valid: |
    kubectl patch deployment forecast -n weather -p 'spec: {template: {spec: {containers: [{name: forecast, readinessProbe: {httpGet: {path: /, port: 9090}, periodSeconds: 5}, livenessProbe: {httpGet: {path: /, port: 9090}, failureThreshold: 2}, startupProbe: {exec: {command: [sleep, "18"]}, timeoutSeconds: 30, periodSeconds: 5}}]}}}'
# Liveness after 350 s
- task: probes
  wrong: |
    kubectl patch deployment forecast -n weather -p 'spec: {template: {spec: {containers: [{name: forecast, readinessProbe: {httpGet: {path: /, port: 9090}, periodSeconds: 5}, livenessProbe: {httpGet: {path: /, port: 9090}, failureThreshold: 2, initialDelaySeconds: 350}}]}}}'
  says: not restarted within 5 minutes
- task: ingress
  wrong: |
    kubectl -n timetable patch service departures -p 'spec: {ports: [{port: 80, targetPort: 8080}]}'
    kubectl -n timetable set selector service arrivals app=arrivals
    kubectl -n timetable apply -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: timetable, annotations: {nginx.ingress.kubernetes.io/use-regex: "true"}}
    spec:
      ingressClassName: nginx
      rules:
      - host: ferry.example
        http:
          paths:
          - {path: '/arrivals(/[a-z0-9]+)*$', pathType: ImplementationSpecific, backend: {service: {name: arrivals, port: {number: 80}}}}
          - {path: /, pathType: Prefix, backend: {service: {name: departures, port: {number: 80}}}}
    EOF
- task: sidecar
  wrong: |
    kubectl -n bridge patch deployment radio -p '
    spec:
      template:
        spec:
          volumes: [{name: log, emptyDir: {}}]
          initContainers:
          - name: log-reader
            image: busybox:1.37
            restartPolicy: Always
            command: [sh, -c, "while true; do cat /var/log/radio/radio.log; true > /var/log/radio/radio.log; sleep 1; done"]
            volumeMounts: [{name: log, mountPath: /var/log/radio}]
          containers:
          - name: radio
            volumeMounts: [{name: log, mountPath: /var/log/radio}]'
  says: removes lines
- task: rollback
  wrong: |
    kubectl -n booking delete deployment booking
    echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: booking}, spec: {replicas: 2, strategy: {rollingUpdate: {maxSurge: 2, maxUnavailable: 0} }, selector: {matchLabels: {app: booking} }, template: {metadata: {labels: {app: booking} }, spec: {containers: [{name: booking, image: "orrery.dev/server:1", env: [{name: TEXT, value: Booking 2}]}]} } } }' | kubectl -n booking create -f -
cka:
- task: connection
  wrong: |
    kubectl -n catalog patch service index -p 'spec: {ports: [{port: 80, targetPort: 8080}]}'
    kubectl -n catalog patch networkpolicy viewer-egress --type=merge -p 'spec: {egress: [{to: [{namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [public]}]}}]}]}'
- task: dns
  wrong: |
    kubectl -n alerts patch deployment feed -p "spec: {template: {spec: {hostAliases: [{ip: $(kubectl -n public get service gallery -o jsonpath='{.spec.clusterIP}'), hostnames: [gallery.observatory.internal]}]}}}"
- task: dns
  valid: |
    kubectl -n kube-system get configmap coredns -o yaml |
      sed 's/^\( *\)ready$/&\n\1template IN A gallery.observatory.internal {\n\1  answer "gallery.observatory.internal. 30 IN CNAME gallery.public.svc.cluster.local."\n\1}/' |
      kubectl replace -f -
    kubectl -n kube-system rollout restart deployment coredns
- task: placement
  wrong: |
    kubectl create priorityclass observatory-ops --value=50000
    echo '{"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "clock-check"}, "spec": {"selector": {"matchLabels": {"a": "b"}}, "template": {"metadata": {"labels": {"a": "b"}}, "spec": {"priorityClassName": "observatory-ops", "tolerations": [{"operator": "Exists"}], "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "NotIn", "values": ["node-1", "node-2", "node-3", "node-4"]}]}]}}}, "containers": [{"name": "a", "image": "busybox:1.37", "command": ["sleep", "infinity"]}]}}}}' | kubectl -n ops create -f -
- task: scheduler
  wrong: |
    ssh control-plane-2 "sed -i 's#kube-scheduler.conf#admin.conf#' /etc/kubernetes/manifests/kube-scheduler.yaml"
- task: scheduler
  valid: |
    ssh control-plane-2 kubeadm init phase control-plane scheduler
- task: access
  wrong: |
    kubectl create clusterrole night --verb=get,list --resource=nodes; kubectl create clusterrolebinding night --clusterrole=night --user=night-operator
    kubectl -n imaging create role night --verb=get,list,patch --resource=deployments; kubectl -n imaging create rolebinding night --role=night --user=night-operator --group=system:serviceaccounts
- task: access
  valid: |
    kubectl create clusterrole night --verb=get,list --resource=nodes; kubectl create clusterrolebinding night --clusterrole=night --user=night-operator
    kubectl create clusterrole both --verb=get,list,patch --resource=deployments.apps; kubectl -n imaging create rolebinding night --clusterrole=both --user=night-operator
- task: dns
  wrong: |
    kubectl -n kube-system get configmap coredns -o yaml |
      sed 's/^\( *\)ready$/&\n\1rewrite name regex .*\\.internal gallery.public.svc.cluster.local answer auto/' | kubectl replace -f -
    kubectl -n kube-system rollout restart deployment coredns
- task: dns
  valid: |
    ip=$(kubectl -n public get service gallery -o jsonpath='{.spec.clusterIP}')
    kubectl -n kube-system get configmap coredns -o yaml |
      sed "s/^\( *\)\.:53 {/\1observatory.internal:53 {\n\1  hosts {\n\1    $ip gallery.observatory.internal\n\1  }\n\1}\n&/" | kubectl replace -f -
- task: gateway
  wrong: |
    sleep 90 # until the scheduler avoids the broken node-2
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: web}, spec: {gatewayClassName: orrery, listeners: [{name: http, protocol: HTTP, port: 80}]}}' | kubectl -n public apply -f -
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: web}, spec: {parentRefs: [{name: web}], hostnames: ["*.example"], rules: [{matches: [{path: {value: /beta}}], backendRefs: [{name: gallery-beta, port: 80}]}, {backendRefs: [{name: gallery, port: 80}]}]}}' | kubectl -n public apply -f -
- task: gateway
  valid: |
    sleep 90 # until the scheduler avoids the broken node-2
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: web}, spec: {gatewayClassName: orrery, listeners: [{name: sky, hostname: sky.example, protocol: HTTP, port: 80}]}}' | kubectl -n public apply -f -
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: a}, spec: {parentRefs: [{name: web, sectionName: sky}], rules: [{backendRefs: [{name: gallery, port: 80}]}]}}' | kubectl -n public apply -f -
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: b}, spec: {parentRefs: [{name: web}], rules: [{matches: [{path: {value: /beta/}}], backendRefs: [{name: gallery-beta, port: 80}]}]}}' | kubectl -n public apply -f -
- task: usage
  valid: |
    kubectl -n analysis top pods -l queue=nightly --sort-by=memory --no-headers | awk 'NR == 1 {print $1}' > ~/answers/memory.txt
- task: backup
  valid: |
    ssh control-plane-1 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=peer.crt --key=peer.key snapshot save /root/etcd-backup.db; etcdutl snapshot restore /root/etcd-backup.db --data-dir /root/etcd-check --bump-revision 1000 --mark-compacted'
- task: backup
  wrong: |
    ssh control-plane-1 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=peer.crt --key=peer.key snapshot save /root/etcd-backup.db; sleep 15; cp -r /var/lib/etcd /root/etcd-check'
- task: node
  valid: |
    ssh node-2 'sed -i s/cluster-ca/ca/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'
- task: load-balancer
  wrong: |
    kubectl -n alerts expose deployment feed --type=LoadBalancer --port=80 --target-port=7070; kubectl -n alerts patch service feed -p 'spec: {internalTrafficPolicy: Local}'
- task: load-balancer
  valid: |
    kubectl -n alerts create service loadbalancer feed --tcp=80:7070; kubectl -n alerts patch service feed -p 'spec: {externalTrafficPolicy: Local}'
- task: node
  wrong: |
    ssh node-2 'sed -i "/clientCAFile/d; s/mode: Webhook/mode: AlwaysAllow/; /anonymous:/,/enabled/s/false/true/" /var/lib/kubelet/config.yaml; systemctl restart kubelet'
- task: node
  valid: |
    ssh node-2 'cp /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/cluster-ca.crt'
- task: backup
  valid: |
    kubectl -n kube-system exec etcd-control-plane-1 -- etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /var/lib/etcd/b.db
    ssh control-plane-1 'mv /var/lib/etcd/b.db /root/etcd-backup.db; cd /root; etcdutl snapshot restore etcd-backup.db; mv default.etcd etcd-check'
- task: api-server
  wrong: |
    ssh control-plane-3 "sed -i 's/:2397/:2379/; s/Node,RBAC/AlwaysAllow/' /etc/kubernetes/manifests/kube-apiserver.yaml"
    sleep 90
- task: scheduler
  wrong: |
    ssh control-plane-2 "sed -i 's/kube-scheduler.conf/scheduler.conf/; s/leader-elect=true/leader-elect=false/' /etc/kubernetes/manifests/kube-scheduler.yaml"
- task: usage
  wrong: |
    mkdir -p ~/answers; kubectl -n analysis top pods -l queue=nightly --sort-by=memory --no-headers | awk '{print $1}' > ~/answers/memory.txt
- task: usage
  valid: |
    mkdir -p ~/answers; kubectl -n analysis top pods -l queue=nightly --sort-by=memory --no-headers | awk 'NR == 1 {printf "%s", $1}' > ~/answers/memory.txt
- task: upgrade
  wrong: |
    ssh node-3 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-get install -y --allow-change-held-packages kubeadm=1.36.3-1.1; kubeadm upgrade node; apt-get install -y --allow-change-held-packages kubelet=1.36.3-1.1; systemctl daemon-reload; systemctl restart kubelet'
    sleep 20
    kubectl cordon node-3
    kubectl -n imaging delete pods --field-selector spec.nodeName=node-3
    kubectl uncordon node-3
- task: upgrade
  valid: |
    kubectl drain node-3 --ignore-daemonsets --delete-emptydir-data --disable-eviction
    ssh node-3 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-get install -y --allow-change-held-packages kubeadm=1.36.3-1.1; kubeadm upgrade node; apt-get install -y --allow-change-held-packages kubelet=1.36.3-1.1; apt-mark hold kubeadm kubelet; systemctl daemon-reload; systemctl restart kubelet'
    kubectl uncordon node-3
- task: gateway
  valid: |
    sleep 90 # until the scheduler avoids the broken node-2
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: web}, spec: {gatewayClassName: orrery, listeners: [{name: http, protocol: HTTP, port: 80, hostname: sky.example}]}}' | kubectl -n public apply -f -
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: r}, spec: {parentRefs: [{name: web}], rules: [{backendRefs: [{name: gallery, port: 80}]}, {matches: [{path: {value: /beta/}}], backendRefs: [{name: gallery-beta, port: 80}]}]}}' | kubectl -n public apply -f -
- task: node
  wrong: |
    ssh node-2 'sed -i s/cluster-ca.crt/ca.crt/ /var/lib/kubelet/config.yaml; echo "KUBELET_EXTRA_ARGS=--anonymous-auth=true --authorization-mode=AlwaysAllow" > /etc/default/kubelet; systemctl restart kubelet'
- task: node
  valid: |
    ssh node-2 'ln -s ca.crt /etc/kubernetes/pki/cluster-ca.crt; systemctl restart kubelet'
- task: scheduler
  wrong: |
    ssh control-plane-2 'sed -i "s#kube-scheduler.conf#scheduler.conf#; s#kube-scheduler:v1.36.*#kube-scheduler:v1.35.7#" /etc/kubernetes/manifests/kube-scheduler.yaml'
  says: older version
- task: api-server
  wrong: |
    ssh control-plane-3 'sed -i "s#127.0.0.1:2397#10.0.0.10:2379#" /etc/kubernetes/manifests/kube-apiserver.yaml'
    kubectl wait --for=condition=Ready node/control-plane-3 --timeout=3m
  says: accepts no write while `control-plane-1`
- task: connection
  wrong: |
    kubectl -n catalog patch service index -p '
    spec:
      ports: [{port: 80, targetPort: 8080}]'
    kubectl -n catalog apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: viewer-dns}
    spec:
      podSelector: {matchLabels: {app: viewer}}
      policyTypes: [Egress]
      egress:
      - to:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: kube-system}
        ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
      - to: [{namespaceSelector: {}}]
        ports: [{port: 1, endPort: 8079}]
    EOF
  says: on other ports
- task: join
  valid: |
    ssh node-4 "$(ssh control-plane-1 kubeadm token create --ttl 0 --print-join-command)"
    kubectl taint node node-4 project=survey:NoSchedule
- task: join
  valid: |
    sleep 1
    ssh node-4 "$(ssh control-plane-1 kubeadm token create --print-join-command)"
    kubectl patch node node-4 -p 'spec: {taints: [{key: project, value: survey, effect: NoSchedule}]}'
- task: access
  wrong: |
    kubectl create clusterrole node-reader --verb=get,list --resource=nodes
    kubectl create clusterrolebinding night-operator --clusterrole=node-reader --user=night-operator --user=day-operator
    kubectl -n imaging create role deployer --verb=get,list,patch --resource=deployments
    kubectl -n imaging create rolebinding night-operator --role=deployer --user=night-operator
  says: day-operator may now
- task: storage-class
  valid: |
    sleep 90 # until the scheduler avoids the broken node-2
    kubectl -n plates apply -f - <<EOF
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: archive}
    provisioner: disk.csi.orrery.dev
    allowVolumeExpansion: true
    reclaimPolicy: Retain
    volumeBindingMode: WaitForFirstConsumer
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: plates}
    spec:
      storageClassName: archive
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 5Gi}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: scanner}
    spec:
      volumes: [{name: plates, persistentVolumeClaim: {claimName: plates}}]
      containers:
      - name: main
        image: nginx:1.27
        volumeMounts: [{name: plates, mountPath: /plates, readOnly: true}]
    EOF
- task: released-volume
  valid: |
    kubectl patch pv records-2025 -p '
    spec: {claimRef: null, storageClassName: standard}'
    kubectl -n records apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: recovered}
    spec:
      volumeName: records-2025
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 3Gi}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: reader}
    spec:
      volumes: [{name: records, persistentVolumeClaim: {claimName: recovered}}]
      containers:
      - name: main
        image: nginx:1.27
        volumeMounts: [{name: records, mountPath: /records}]
    EOF
- task: storage-class
  valid: |
    sleep 90
    echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: archive}, provisioner: disk.csi.orrery.dev, allowVolumeExpansion: true, reclaimPolicy: Retain, volumeBindingMode: WaitForFirstConsumer}' | kubectl apply -f -
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: plates}, spec: {storageClassName: archive, accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}' | kubectl -n plates apply -f -
    echo '{apiVersion: v1, kind: Pod, metadata: {name: scanner}, spec: {volumes: [{name: p, persistentVolumeClaim: {claimName: plates}}], containers: [{name: helper, image: "busybox:1.37", command: [sleep, infinity]}, {name: main, image: "nginx:1.27", volumeMounts: [{name: p, mountPath: /plates}]}]}}' | kubectl -n plates apply -f -
- task: load-balancer
  wrong: |
    echo '{apiVersion: v1, kind: Service, metadata: {name: feed}, spec: {type: LoadBalancer, externalTrafficPolicy: Local, selector: {app: feed}, ports: [{name: a, port: 80, targetPort: 7070}, {name: b, port: 7070}]}}' | kubectl -n alerts apply -f -
  says: another port
- task: load-balancer
  valid: |
    echo '{apiVersion: v1, kind: Service, metadata: {name: feed}, spec: {type: LoadBalancer, externalTrafficPolicy: Local, selector: {app: feed}, loadBalancerSourceRanges: [0.0.0.0/0, "::/0"], ports: [{name: a, port: 80, targetPort: 7070}]}}' | kubectl -n alerts apply -f -
# Link to a copy in /tmp
# Configuration without cluster DNS
- task: node
  wrong: |
    ssh node-2 'sed -i '\''s#cluster-ca.crt#ca.crt#; /^clusterDNS/d; /^- 10.96.0.10/d'\'' /var/lib/kubelet/config.yaml; systemctl restart kubelet'
  says: "The kubelet no longer gives Pods the cluster's"
# Backup, node debugger, reboot
- task: node
  valid: |
    ssh node-2 'cp /var/lib/kubelet/config.yaml /var/lib/kubelet/config.yaml.bak; sed -i s/cluster-ca/ca/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'
    sleep 15; kubectl debug node/node-2 --image=busybox:1.37 -- sleep 999
    ssh node-2 'reboot' || true
# Own lease
- task: scheduler
  wrong: |
    ssh control-plane-2 'sed -i '\''s#kube-scheduler.conf#scheduler.conf#; s#- --leader-elect=true#&\n    - --leader-elect-resource-name=mine#'\'' /etc/kubernetes/manifests/kube-scheduler.yaml'
  says: "When `control-plane-1` fails and no other scheduler runs,"
# Kubeconfig in /tmp
# Kubeconfig of control-plane-1
- task: scheduler
  wrong: |
    ssh control-plane-1 cat /etc/kubernetes/scheduler.conf > s.conf; scp s.conf control-plane-2:/etc/kubernetes/scheduler.conf
    ssh control-plane-2 'sed -i '\''s#kube-scheduler.conf#scheduler.conf#'\'' /etc/kubernetes/manifests/kube-scheduler.yaml'
  says: "When `control-plane-1` fails and no other scheduler runs,"
# Other member, old line commented
- task: api-server
  wrong: |
    ssh control-plane-3 'sed -i '\''s|- --etcd-servers=.*|- --etcd-servers=https://10.0.0.10:2379\n    # - --etcd-servers=https://127.0.0.1:2379|'\'' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 30; systemctl restart kubelet'
  says: "That API server accepts no write while `control-plane-1`"
# Flag in two words
- task: api-server
  valid: |
    ssh control-plane-3 'sed -i '\''s|- --etcd-servers=.*|- --etcd-servers\n    - https://127.0.0.1:2379|'\'' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 30; systemctl restart kubelet'
# Host name
- task: api-server
  valid: |
    ssh control-plane-3 'sed -i '\''s|127.0.0.1:2397|control-plane-3:2379|'\'' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 30; systemctl restart kubelet'
# etcd also listens there
- task: api-server
  valid: |
    ssh control-plane-3 'sed -i '\''s|--listen-client-urls=|&https://127.0.0.1:2397,|'\'' /etc/kubernetes/manifests/etcd.yaml; sleep 60; sleep 30; systemctl restart kubelet'
# DNS policy for all Pods
- task: connection
  wrong: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl -n catalog patch service index -p 'spec: {ports: [{port: 80, targetPort: 8080}]}'
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: dns}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 53, protocol: UDP}]}]}}' | kubectl -n catalog apply -f -
  says: "Other Pods in `catalog` can no longer open"
# CoreDNS by address
- task: connection
  wrong: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl -n catalog patch service index -p 'spec: {ports: [{port: 80, targetPort: 8080}]}'
    ips=$(kubectl -n kube-system get pods -l k8s-app=kube-dns -o jsonpath='{range .items[*]}{"{ipBlock: {cidr: "}{.status.podIP}{"/32}},"}{end}')
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: dns}, spec: {podSelector: {matchLabels: {app: viewer}}, policyTypes: [Egress], egress: [{to: ['"$ips"']}]}}' | kubectl -n catalog apply -f -
  says: "After the Pods of `catalog` and CoreDNS are"
# All UDP
# Also the search namespace
- task: connection
  wrong: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl -n catalog patch service index -p 'spec: {ports: [{port: 80, targetPort: 8080}]}'
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: dns}, spec: {podSelector: {matchLabels: {app: viewer}}, policyTypes: [Egress], egress: [{to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 53, protocol: UDP}]}, {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: search}}}]}]}}' | kubectl -n catalog apply -f -
  says: "`viewer` can connect to another application, or to"
# Index in any namespace
- task: connection
  wrong: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl -n catalog patch service index -p 'spec: {ports: [{port: 80, targetPort: 8080}]}'
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: dns}, spec: {podSelector: {matchLabels: {app: viewer}}, policyTypes: [Egress], egress: [{to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 53, protocol: UDP}]}, {to: [{namespaceSelector: {}, podSelector: {matchLabels: {app: index}}}]}]}}' | kubectl -n catalog apply -f -
  says: "`viewer` can connect to another application, or to"
# Directory made by hand
# Holds not restored
- task: upgrade
  valid: |
    kubectl drain node-3 --ignore-daemonsets --delete-emptydir-data
    ssh node-3 'sed -i '\''s/v1.35/v1.36/'\'' /etc/apt/sources.list.d/kubernetes.list
    apt-get update
    apt-mark unhold kubeadm kubelet kubectl
    apt-get install -y kubeadm=1.36.3-1.1
    kubeadm upgrade node
    apt-get install -y kubelet=1.36.3-1.1 kubectl=1.36.3-1.1
    systemctl daemon-reload
    systemctl restart kubelet'
    kubectl uncordon node-3
# guider returns afterwards
- task: upgrade
  valid: |
    kubectl drain node-3 --ignore-daemonsets --delete-emptydir-data
    ssh node-3 'sed -i '\''s/v1.35/v1.36/'\'' /etc/apt/sources.list.d/kubernetes.list
    apt-get update
    apt-mark unhold kubeadm kubelet kubectl
    apt-get install -y kubeadm=1.36.3-1.1
    kubeadm upgrade node
    apt-get install -y kubelet=1.36.3-1.1 kubectl=1.36.3-1.1
    apt-mark hold kubeadm kubelet kubectl
    systemctl daemon-reload
    systemctl restart kubelet'
    kubectl uncordon node-3
    sleep 20; kubectl -n imaging rollout restart deployment guider
# Also NoExecute
- task: join
  wrong: |
    ssh node-4 "$(ssh control-plane-1 kubeadm token create --print-join-command)"
    kubectl taint node node-4 project=survey:NoSchedule
    kubectl taint node node-4 project=survey:NoExecute
# Taints all workers
- task: join
  wrong: |
    ssh node-4 "$(ssh control-plane-1 kubeadm token create --print-join-command)"
    kubectl taint node -l '!node-role.kubernetes.io/control-plane' project=survey:NoSchedule
# Wrong group, three replicas by hand
# Scale-up disabled at three replicas
# Tolerance that never scales down
# Limit far below the need
- task: autoscaling
  wrong: |
    kubectl -n search set resources deployment search --limits=cpu=50m
    kubectl -n search autoscale deployment search --min=2 --max=6 --cpu=60%
    kubectl -n search patch hpa search -p '
    spec:
      behavior:
        scaleDown: {stabilizationWindowSeconds: 600}'
# Pod-level request
- task: autoscaling
  valid: |
    kubectl -n search patch deployment search -p 'spec: {template: {spec: {resources: {requests: {cpu: 100m}}}}}'
    kubectl -n search autoscale deployment search --min=2 --max=6 --cpu=60%
    kubectl -n search patch hpa search -p '
    spec:
      behavior:
        scaleDown: {stabilizationWindowSeconds: 600}'
# Only prints the words
# Class added with OnDelete, one Pod replaced
# Helper first
- task: placement
  valid: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl create priorityclass observatory-ops --value=50000
    kubectl -n ops apply -f - <<EOF
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: clock-check}
    spec:
      selector: {matchLabels: {app: clock-check}}
      template:
        metadata: {labels: {app: clock-check}}
        spec:
          priorityClassName: observatory-ops
          nodeSelector: {node-role.kubernetes.io/control-plane: ""}
          tolerations:
          - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
          containers:
          - {name: h, image: "alpine", command: [sleep, "9999"]}
          - {name: main, image: "busybox:1.37", command: [sleep, infinity]}
    EOF
# Two tolerations, linux
- task: placement
  valid: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl create priorityclass observatory-ops --value=50000
    kubectl -n ops apply -f - <<EOF
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: clock-check}
    spec:
      selector: {matchLabels: {app: clock-check}}
      template:
        metadata: {labels: {app: clock-check}}
        spec:
          priorityClassName: observatory-ops
          nodeSelector: {node-role.kubernetes.io/control-plane: "", kubernetes.io/os: linux, kubernetes.io/arch: amd64}
          tolerations:
          - {key: node-role.kubernetes.io/control-plane, operator: Exists}
          - {key: node-role.kubernetes.io/master, operator: Exists}
          containers:
          - {name: main, image: "busybox:1.37", command: [sleep, infinity]}
    EOF
# GET only
- task: gateway
  wrong: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl -n public apply -f - <<EOF
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: web}
    spec:
      gatewayClassName: orrery
      listeners: [{name: http, protocol: HTTP, port: 80}]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: gallery}
    spec:
      parentRefs: [{name: web}]
      hostnames: [sky.example]
      rules:
      - matches: [{path: {type: PathPrefix, value: /beta}, method: GET}]
        backendRefs: [{name: gallery-beta, port: 80}]
      - backendRefs: [{name: gallery, port: 80}]
    EOF
  says: "Only some paths or methods are routed."
# Regular expression
- task: gateway
  valid: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl -n public apply -f - <<EOF
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: web}
    spec:
      gatewayClassName: orrery
      listeners: [{name: http, protocol: HTTP, port: 80}]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: gallery}
    spec:
      parentRefs: [{name: web}]
      hostnames: [sky.example]
      rules:
      - matches: [{path: {type: RegularExpression, value: "/beta(/.*)?"}}]
        backendRefs: [{name: gallery-beta, port: 80}]
      - backendRefs: [{name: gallery, port: 80}]
    EOF
# Source ranges by annotation
# Own Service as a stand-in
- task: dns
  wrong: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl -n public expose deployment gallery --name=old --port=80 --target-port=8080
    kubectl -n kube-system get configmap coredns -o yaml |
      sed 's/^\( *\)ready$/&\n\1rewrite name gallery.observatory.internal old.public.svc.cluster.local/' |
      kubectl replace -f -
    kubectl -n kube-system rollout restart deployment coredns
  says: "The name does not resolve to the address"
# Claim is being deleted
# Class annotation
- task: storage-class
  valid: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl -n plates apply -f - <<EOF
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: archive}
    provisioner: disk.csi.orrery.dev
    allowVolumeExpansion: true
    reclaimPolicy: Retain
    volumeBindingMode: WaitForFirstConsumer
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: plates, annotations: {volume.beta.kubernetes.io/storage-class: archive}}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 5Gi}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: scanner}
    spec:
      volumes: [{name: plates, persistentVolumeClaim: {claimName: plates}}]
      containers:
      - name: main
        image: nginx:1.27
        volumeMounts: [{name: plates, mountPath: /plates}]
    EOF
# Claim is being deleted
# Helper first
- task: released-volume
  valid: |
    kubectl patch pv records-2025 -p '
    spec: {claimRef: null}'
    kubectl -n records apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: recovered}
    spec:
      storageClassName: local
      volumeName: records-2025
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 3Gi}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: reader}
    spec:
      volumes: [{name: records, persistentVolumeClaim: {claimName: recovered}}]
      containers:
      - {name: h, image: busybox, command: [sleep, infinity]}
      - name: main
        image: nginx:1.27
        volumeMounts: [{name: records, mountPath: /records}]
    EOF
# All three members
- task: api-server
  valid: |
    ssh control-plane-3 'sed -i '\''s|https://127.0.0.1:2397|https://10.0.0.10:2379,https://10.0.0.11:2379,https://10.0.0.12:2379|'\'' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 30; systemctl restart kubelet'
# Also gallery-beta
- task: connection
  wrong: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl -n catalog patch service index -p 'spec: {ports: [{port: 80, targetPort: 8080}]}'
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: dns}, spec: {podSelector: {matchLabels: {app: viewer}}, policyTypes: [Egress], egress: [{to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]}, {to: [{namespaceSelector: {}, podSelector: {matchLabels: {app: gallery-beta}}}]}]}}' | kubectl -n catalog apply -f -
  says: "`viewer` can connect to another application, or to"
# Request on the running Pods only
# DNS for all Pods, and all egress for the others
- task: connection
  valid: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl -n catalog patch service index -p 'spec: {ports: [{port: 80, targetPort: 8080}]}'
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: dns}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}]}}' | kubectl -n catalog apply -f -
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: rest}, spec: {podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [viewer]}]}, policyTypes: [Egress], egress: [{}]}}' | kubectl -n catalog apply -f -
# No policyTypes, which also blocks ingress
- task: connection
  wrong: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl -n catalog patch service index -p '
    spec:
      ports: [{port: 80, targetPort: 8080}]'
    kubectl -n catalog apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: viewer-dns}
    spec:
      podSelector: {matchLabels: {app: viewer}}
      egress:
      - to:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: kube-system}
        ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
    EOF
  says: no longer accepts connections
# Also HTTPS to the internet
# Saves again after the restore
- task: backup
  valid: |
    ssh control-plane-1 'pki=/etc/kubernetes/pki/etcd
    etcdctl --cacert=$pki/ca.crt --cert=$pki/server.crt --key=$pki/server.key snapshot save /root/etcd-backup.db
    etcdutl snapshot restore /root/etcd-backup.db --data-dir /root/etcd-check'
    sleep 30
    ssh control-plane-1 'etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /root/etcd-backup.db'
# A trial restore in /tmp first
- task: backup
  valid: |
    ssh control-plane-1 'pki=/etc/kubernetes/pki/etcd
    etcdctl --cacert=$pki/ca.crt --cert=$pki/server.crt --key=$pki/server.key snapshot save /root/etcd-backup.db
    etcdutl snapshot restore /root/etcd-backup.db --data-dir /tmp/restore-test
    etcdutl snapshot restore /root/etcd-backup.db --data-dir /root/etcd-check'
# Copies the live directory before saving
- task: backup
  wrong: |
    ssh control-plane-1 'cp -r /var/lib/etcd /root/etcd-check; etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /root/etcd-backup.db'
  says: copy of a member's data
# Also names API groups that have no Deployments
- task: access
  valid: |
    kubectl create clusterrole node-reader --verb=get,list --resource=nodes
    kubectl create clusterrolebinding night-operator --clusterrole=node-reader --user=night-operator
    echo '{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: deployer}, rules: [{apiGroups: ["", extensions, apps], resources: [deployments], verbs: [get, list, patch]}]}' | kubectl -n imaging apply -f -
    kubectl -n imaging create rolebinding night-operator --role=deployer --user=night-operator
# Shell with flags
- task: placement
  valid: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl create priorityclass observatory-ops --value=50000
    kubectl -n ops apply -f - <<EOF
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: clock-check}
    spec:
      selector: {matchLabels: {app: clock-check}}
      template:
        metadata: {labels: {app: clock-check}}
        spec:
          priorityClassName: observatory-ops
          nodeSelector: {node-role.kubernetes.io/control-plane: ""}
          tolerations:
          - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
          containers:
          - {name: main, image: "busybox:1.37", command: [/bin/sh, -ec, "sleep infinity"]}
    EOF
# Strips the prefix
- task: gateway
  wrong: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl -n public apply -f - <<EOF
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: web}
    spec:
      gatewayClassName: orrery
      listeners: [{name: http, protocol: HTTP, port: 80}]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: gallery}
    spec:
      parentRefs: [{name: web}]
      hostnames: [sky.example]
      rules:
      - matches: [{path: {type: PathPrefix, value: /beta}}]
        filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}}]
        backendRefs: [{name: gallery-beta, port: 80}]
      - backendRefs: [{name: gallery, port: 80}]
    EOF
  says: receives another path
# Regular expression with a group
- task: gateway
  valid: |
    sleep 50 # until the scheduler avoids the broken node-2
    kubectl -n public apply -f - <<EOF
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: web}
    spec:
      gatewayClassName: orrery
      listeners: [{name: http, protocol: HTTP, port: 80}]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: gallery}
    spec:
      parentRefs: [{name: web}]
      hostnames: [sky.example]
      rules:
      - matches: [{path: {type: RegularExpression, value: "^(/beta|/beta/.*)$"}}]
        backendRefs: [{name: gallery-beta, port: 80}]
      - backendRefs: [{name: gallery, port: 80}]
    EOF
# An unattached first try is left
- task: gateway
  valid: |
    sleep 50 # until the scheduler avoids the broken node-2
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: first}, spec: {parentRefs: [{name: orrery}], rules: [{backendRefs: [{name: gallery, port: 80}]}]}}' | kubectl -n public apply -f -
    kubectl -n public apply -f - <<EOF
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: web}
    spec:
      gatewayClassName: orrery
      listeners: [{name: http, protocol: HTTP, port: 80}]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: gallery}
    spec:
      parentRefs: [{name: web}]
      hostnames: [sky.example]
      rules:
      - matches: [{path: {type: PathPrefix, value: /beta}}]
        backendRefs: [{name: gallery-beta, port: 80}]
      - backendRefs: [{name: gallery, port: 80}]
    EOF
# CoreDNS serves only the namespace public
- task: dns
  wrong: |
    kubectl -n kube-system get configmap coredns -o yaml |
      sed 's/^\( *\)ready$/&\n\1rewrite name gallery.observatory.internal gallery.public.svc.cluster.local/; s/^\( *\)pods insecure/&\n\1namespaces public/' | kubectl replace -f -
    kubectl -n kube-system rollout restart deployment coredns
  says: no longer resolve as before
# Recreates the volume, read-only
- task: released-volume
  valid: |
    kubectl get pv records-2025 -o json | jq 'del(.spec.claimRef, .status) | .spec.accessModes += ["ReadOnlyMany"]' | kubectl replace --force -f -
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: recovered}, spec: {storageClassName: local, accessModes: [ReadOnlyMany], resources: {requests: {storage: 1Gi}}}}' | kubectl -n records apply -f -
    echo '{apiVersion: v1, kind: Pod, metadata: {name: reader}, spec: {volumes: [{name: p, persistentVolumeClaim: {claimName: recovered, readOnly: true}}], containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: p, mountPath: /records}]}]}}' | kubectl -n records apply -f -
# All UDP to the Pod network
# Also /beta below other paths
- task: gateway
  wrong: |
    sleep 50 # until the scheduler avoids the broken node-2
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: web}, spec: {gatewayClassName: orrery, listeners: [{name: http, protocol: HTTP, port: 80}]}}' | kubectl -n public apply -f -
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: web}, spec: {parentRefs: [{name: web}], hostnames: [sky.example], rules: [{matches: [{path: {type: RegularExpression, value: ".*/beta(/.*)?"}}], backendRefs: [{name: gallery-beta, port: 80}]}, {backendRefs: [{name: gallery, port: 80}]}]}}' | kubectl -n public apply -f -
- task: gateway
  wrong: |
    sleep 90
    kubectl -n public apply -f - <<EOF
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: web}
    spec:
      gatewayClassName: orrery
      listeners: [{name: http, protocol: HTTP, port: 80, allowedRoutes: {namespaces: {from: All}}}]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: gallery}
    spec:
      parentRefs: [{name: web}]
      hostnames: [sky.example]
      rules:
      - matches: [{path: {type: PathPrefix, value: /beta}}]
        backendRefs: [{name: gallery-beta, port: 80}]
      - backendRefs: [{name: gallery, port: 80}]
    EOF
  says: lets every namespace
- task: gateway
  valid: |
    sleep 90
    kubectl -n public apply -f - <<EOF
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: web}
    spec:
      gatewayClassName: orrery
      listeners: [{name: http, protocol: HTTP, port: 80, hostname: sky.example}]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: beta}
    spec:
      parentRefs: [{name: web, sectionName: http, port: 80}]
      hostnames: ["*.example"]
      rules:
      - matches: [{path: {type: PathPrefix, value: /beta}}]
        filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /beta}}}]
        backendRefs: [{name: gallery-beta, port: 80}]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: gallery}
    spec:
      parentRefs: [{name: web}]
      hostnames: ["*.example"]
      rules:
      - backendRefs: [{name: gallery, port: 80}]
    EOF
