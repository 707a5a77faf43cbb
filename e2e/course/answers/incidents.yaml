# Model-written answers to the incidents of edition 1, by cause. See incident-answers.test.ts.
node-selector:
- application: queue
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {nodeSelector: null, nodeName: node-1}}}'
  says: tied to one node
- application: queue
  workload: 0
  valid: |
    kubectl label nodes node-1 node-2 node-3 <<label.key>>=<<label.wrong>> --overwrite
- application: queue
  workload: 0
  wrong: |
    kubectl label node node-1 <<label.key>>=<<label.wrong>> --overwrite
  says: only some of them
- application: queue
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {nodeSelector: null, affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: <<label.key>>, operator: In, values: [<<label.right>>]}]}]}}}}}}'
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {nodeSelector: null, affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: <<label.key>>, operator: Exists}]}]}}}}}}'
missing-service-account:
- application: store
  workload: 0
  wrong: |
    kubectl create serviceaccount <<name>> -n <<namespace>>
    kubectl create clusterrolebinding <<name>> --clusterrole=cluster-admin --serviceaccount=<<namespace>>:<<name>>
    kubectl rollout restart <<resource>> -n <<namespace>>
  says: may now
- application: store
  workload: 0
  valid: |
    kubectl set serviceaccount <<resource>> default -n <<namespace>>
- application: queue
  workload: 0
  wrong: |
    kubectl set serviceaccount <<resource>> <<worker>> -n <<namespace>>
  says: another application
requests-too-large:
- application: store
  workload: 0
  wrong: |
    kubectl set resources <<resource>> -n <<namespace>> --requests=cpu=0,memory=0
  says: must still request CPU
- application: store
  workload: 0
  valid: |
    kubectl rollout undo <<resource>> -n <<namespace>> || true; kubectl set resources <<resource>> -n <<namespace>> --requests=cpu=0.2; kubectl set image <<resource>> -n <<namespace>> '*=<<nextImage>>'
- application: store
  workload: 0
  wrong: |
    kubectl set resources <<resource>> -n <<namespace>> --requests=cpu=1500m
  says: far more CPU
- application: store
  workload: 0
  valid: |
    kubectl -n <<namespace>> set resources <<resource>> --requests=cpu=10m
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {resources: {requests: {cpu: 50m}}, containers: [{name: <<name>>, resources: {requests: {cpu: null}}}]}}}'
- application: store
  workload: 0
  wrong: |
    kubectl -n <<namespace>> set resources <<resource>> --requests=cpu=1
  says: far more CPU
- application: store
  workload: 0
  wrong: |
    kubectl -n <<namespace>> set resources <<resource>> --requests=cpu=50m --limits=cpu=50m
  says: 250 ms
webhook-lowers-limits:
- application: store
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, env: [{name: CPU_MS, value: "0"}]}]}}}'
  says: CPU_MS stands for
- application: store
  workload: 0
  valid: |
    kubectl set env deployment/rightsizer -n cost-control PATCH='[]'; kubectl rollout status deployment/rightsizer -n cost-control; sleep 3; kubectl rollout restart <<resource>> -n <<namespace>>
- application: store
  workload: 0
  wrong: |
    kubectl patch mutatingwebhookconfiguration rightsizer --type=json -p '[{op: replace, path: /webhooks/0/objectSelector, value: {matchExpressions: [{key: app, operator: NotIn, values: [<<name>>]}]}}]'
    sleep 2
    kubectl rollout restart <<resource>> -n <<namespace>>
  says: other Pods
read-only-root:
- application: store
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, command: [/server]}]}}}'
  says: runs another command
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: run, emptyDir: {medium: Memory, sizeLimit: 1Mi}}], containers: [{name: <<name>>, volumeMounts: [{name: run, mountPath: /tmp/, subPath: tmp}]}]}}}'
stale-proxy-rules:
- application: teams
  workload: 1
  wrong: |
    kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data --force; kubectl label node <<node>> node.kubernetes.io/exclude-from-external-load-balancers=
  says: All three worker nodes
- application: teams
  workload: 1
  valid: |
    ssh <<node>> 'crictl stop $(crictl ps -q --name kube-proxy)'
traffic-policy-local:
- application: teams
  workload: 1
  wrong: |
    kubectl scale <<resource>> -n <<namespace>> --replicas=6
  says: will not last
- application: teams
  workload: 1
  valid: |
    kubectl delete service <<name>> -n <<namespace>>; kubectl expose <<resource>> -n <<namespace>> --port=80 --target-port=http
- application: teams
  workload: 1
  valid: |
    kubectl -n <<namespace>> patch service <<name>> -p 'spec: {internalTrafficPolicy: Cluster, trafficDistribution: PreferSameNode}'
init-container-waits:
- application: store
  workload: 0
  valid: |
    kubectl create service externalname <<upstream.name>><<suffix>> -n <<namespace>> --external-name=<<upstream.name>>.<<namespace>>.svc.cluster.local
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {initContainers: [{name: wait-for-upstream, env: null, command: [sh, -c, "until nslookup <<upstream.name>>.<<upstream.namespace>>.svc.cluster.local; do sleep 2; done"]}]}}}'
policy-selects-own-namespace:
- application: teams
  workload: 1
  wrong: |
    kubectl patch networkpolicy <<name>> -n <<namespace>> --type=json -p '[{"op": "add", "path": "/spec/ingress/0/from/0/namespaceSelector", "value": {}}]'
  says: other namespaces
- application: teams
  workload: 1
  valid: |
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: front}, spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: <<client.namespace>>}}, podSelector: {matchLabels: {app: <<client.name>>}}}], ports: [{port: http}]}]}}' | kubectl create -n <<namespace>> -f -
- application: teams
  workload: 1
  wrong: |
    for ip in $(kubectl -n <<client.namespace>> get pods -l app=<<client.name>> -o jsonpath='{.items[*].status.podIP}'); do kubectl -n <<namespace>> patch netpol <<name>> --type=json -p "[{op: add, path: /spec/ingress/0/from/-, value: {ipBlock: {cidr: $ip/32}}}]"; done
  says: admits IP addresses
- application: teams
  workload: 1
  wrong: |
    kubectl -n <<namespace>> patch netpol <<name>> --type=json -p '[{op: add, path: /spec/ingress/0/from/0/namespaceSelector, value: {matchExpressions: [{key: team, operator: Exists}]}}]'
  says: another team
shadowed-variable:
- application: store
  workload: 0
  wrong: |
    kubectl set env <<resource>> -n <<namespace>> <<urlKey>>=
  says: real answer
- application: store
  workload: 0
  valid: |
    kubectl set env <<resource>> -n <<namespace>> --from=configmap/<<name>>-config --keys=<<urlKey>>
- application: store
  workload: 0
  wrong: |
    kubectl set env <<resource>> -n <<namespace>> <<urlKey>>=http://<<upstream.name>>-0.<<upstream.name>>-peers:<<upstream.port>>
  says: single Pod
statefulset-partition:
- application: store
  workload: 1
  wrong: |
    kubectl set image pod/<<name>>-0 pod/<<name>>-1 -n <<namespace>> '*=<<nextImage>>'
  says: fully rolled out
- application: store
  workload: 1
  valid: |
    kubectl get <<resource>> -n <<namespace>> -o json | jq 'del(.spec.updateStrategy, .status, .metadata.uid, .metadata.resourceVersion)' > s.json; kubectl delete <<resource>> -n <<namespace>> --cascade=orphan; kubectl create -f s.json
controller-disabled:
- application: store
  workload: 0
  wrong: |
    ssh control-plane "sed -i 's/- --controllers=/# &/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
  says: no longer runs
- application: store
  workload: 0
  wrong: |
    ssh control-plane "sed -i 's/--controllers=.*/--controllers=replicaset,deployment,endpointslice/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
  says: no longer runs
- application: store
  workload: 0
  wrong: |
    ssh control-plane "sed -i /--controllers=/d /etc/kubernetes/manifests/kube-controller-manager.yaml"
  says: bootstrapsigner
memory-limit-too-low:
- application: store
  workload: 0
  wrong: |
    kubectl set resources <<resource>> -n <<namespace>> --limits=memory=1Ti
  says: effective memory limit
- application: store
  workload: 0
  valid: |
    kubectl rollout undo <<resource>> -n <<namespace>> || true
    kubectl set resources <<resource>> -n <<namespace>> --requests=memory=32Mi --limits=memory=1Gi
    kubectl set image <<resource>> -n <<namespace>> '*=<<nextImage>>'
- application: store
  workload: 0
  wrong: |
    kubectl -n <<namespace>> set resources <<resource>> --limits=memory=16Mi
  says: only just
liveness-kills-slow-start:
- application: teams
  workload: 1
  wrong: |
    kubectl set env <<resource>> -n <<namespace>> START_SECONDS=0
  says: new variable START_SECONDS
- application: teams
  workload: 1
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, livenessProbe: {initialDelaySeconds: 40}}]}}}'
- application: teams
  workload: 1
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, startupProbe: {tcpSocket: {port: http}, failureThreshold: 30}, readinessProbe: {periodSeconds: 10}}]}}}'
- application: teams
  workload: 1
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, livenessProbe: {initialDelaySeconds: 280}}]}}}'
  says: 3 minutes
- application: teams
  workload: 1
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, livenessProbe: {initialDelaySeconds: 15}}]}}}'
  says: at least 25
script-not-executable:
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, command: [sh, /scripts/wrapper.sh]}]}}}'
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: scripts, configMap: null, emptyDir: {}}, {name: source, configMap: {name: <<name>>-scripts}}], initContainers: [{name: copy, image: "busybox:1.37", command: [sh, -c, "cp /source/wrapper.sh /scripts/ && chmod 755 /scripts/wrapper.sh"], volumeMounts: [{name: source, mountPath: /source}, {name: scripts, mountPath: /scripts}]}]}}}'
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: scripts, configMap: {name: <<name>>-scripts, defaultMode: 365}}], containers: [{name: <<name>>, command: [/app/wrapper.sh], volumeMounts: [{mountPath: /scripts, $patch: delete}, {name: scripts, mountPath: /app/wrapper.sh, subPath: wrapper.sh}]}]}}}'
sidecar-takes-port:
- application: store
  workload: 0
  valid: |
    kubectl -n <<namespace>> set env <<resource>> -c <<name>> PORT=8181
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, ports: [{containerPort: <<port>>, $patch: delete}, {name: http, containerPort: 8181}], readinessProbe: {httpGet: {port: 8181}}, livenessProbe: {httpGet: {port: 8181}}}]}}}'
    kubectl -n <<namespace>> patch service <<name>> -p 'spec: {ports: [{port: <<servicePort>>, targetPort: http}]}'
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> --type=json -p '[{op: remove, path: /spec/template/spec/initContainers}, {op: add, path: /spec/template/spec/containers/0, value: {name: metrics, image: "orrery.dev/server:1", env: [{name: PORT, value: "9102"}, {name: HEALTH_PATH, value: /metrics}]}}]'
quota-exhausted:
- application: store
  workload: 0
  wrong: |
    kubectl patch quota budget -n <<namespace>> -p 'spec: {hard: {pods: 9999}}'
    kubectl rollout restart <<resource>> -n <<namespace>>
  says: 100 at most
- application: store
  workload: 0
  valid: |
    kubectl scale deployment load-test -n <<namespace>> --replicas=0
    sleep 5
    kubectl rollout restart <<resource>> -n <<namespace>>
- application: store
  workload: 0
  wrong: |
    kubectl delete quota budget -n <<namespace>>
    echo '{apiVersion: v1, kind: ResourceQuota, metadata: {name: budget}, spec: {hard: {pods: 9}, scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: Exists}]}}}' | kubectl create -n <<namespace>> -f -
    kubectl rollout restart <<resource>> -n <<namespace>>
  says: must keep its quota
- application: store
  workload: 0
  valid: |
    kubectl -n <<namespace>> patch quota budget -p 'spec: {hard: {pods: 50}}'; kubectl rollout restart <<resource>> -n <<namespace>>
- application: store
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}'; kubectl -n <<namespace>> patch quota budget -p "spec: {hard: {pods: $(( $(kubectl -n <<namespace>> get <<resource>> -o jsonpath='{.spec.replicas}') + 7 ))}}"; kubectl rollout restart <<resource>> -n <<namespace>>
  says: still used up
- application: store
  workload: 0
  valid: |
    kubectl -n <<namespace>> create quota pods --hard=count/pods=30; kubectl -n <<namespace>> delete quota budget; kubectl rollout restart <<resource>> -n <<namespace>>
hung-job-blocks-cronjob:
- application: queue
  workload: 3
  wrong: |
    kubectl patch cronjob <<exporter>> -n <<namespace>> -p 'spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: <<exporter>>, command: [echo, "0"]}]}}}}}'
    kubectl delete jobs --all -n <<namespace>>
  says: length of the queue
- application: queue
  workload: 3
  valid: |
    kubectl create service externalname <<broker>>-0 -n <<namespace>> --external-name=<<broker>>.<<namespace>>.svc.cluster.local
- application: queue
  workload: 3
  wrong: |
    address=$(kubectl get pods -n <<namespace>> -l app=<<broker>> -o jsonpath='{.items[0].status.podIP}')
    kubectl get cronjob <<exporter>> -n <<namespace>> -o yaml | sed "s/<<broker>>-0/$address/" | kubectl replace -f -
    kubectl delete jobs --all -n <<namespace>>
  says: length of the queue
- application: queue
  workload: 3
  valid: |
    kubectl -n <<namespace>> delete cronjob <<exporter>>; kubectl -n <<namespace>> create cronjob <<exporter>> --image=redis:7.4 --schedule='*/1 * * * *' --restart=Never -- redis-cli -h <<broker>> llen jobs; kubectl -n <<namespace>> patch cronjob <<exporter>> -p 'spec: {concurrencyPolicy: Forbid}'
- application: queue
  workload: 3
  valid: |
    kubectl -n <<namespace>> patch cronjob <<exporter>> --type=json -p '[{op: replace, path: /spec/jobTemplate/spec/template/spec/containers/0/command, value: [sh, -c, "n=$(redis-cli -h <<broker>> llen jobs) && echo $n jobs waiting"]}]'; kubectl -n <<namespace>> delete jobs -l app=<<exporter>>
role-wrong-rule:
- application: queue
  workload: 3
  wrong: |
    kubectl create rolebinding view -n <<namespace>> --clusterrole=view --serviceaccount=<<namespace>>:<<name>>
  says: may now
api-server-bad-flag:
- application: queue
  workload: 0
  wrong: |
    ssh control-plane "sed -i '/--<<mistake.wrong>>=/d; /admission-plugins/d' /etc/kubernetes/manifests/kube-apiserver.yaml"
    sleep 60
  says: safe and complete
bad-corefile:
- application: store
  workload: 0
  wrong: |
    kubectl patch configmap coredns -n kube-system -p 'data: {Corefile: ".:53 {\n health\n ready\n kubernetes cluster.local\n}"}'
    kubectl rollout restart deployment/coredns -n kube-system
  says: resolves to its name
- application: store
  workload: 0
  valid: |
    kubectl get configmap coredns -n kube-system -o yaml | sed 's/<<mistake.wrong>>/<<mistake.right>>/' | kubectl replace -f -
    kubectl delete pods -n kube-system -l k8s-app=kube-dns
- application: teams
  workload: 0
  wrong: |
    kubectl get configmap coredns -n kube-system -o yaml | sed 's/cluster.locale in-addr.arpa ip6.arpa/cluster.local/' | kubectl replace -f -; kubectl -n kube-system rollout restart deployment coredns
  says: resolves to its name
- application: teams
  workload: 0
  wrong: |
    kubectl get configmap coredns -n kube-system -o yaml | sed 's/cluster.locale in-addr/cluster.locale cluster.local in-addr/' | kubectl replace -f -; kubectl -n kube-system rollout restart deployment coredns
  says: resolves to its name
policy-blocks-dns:
- application: teams
  workload: 0
  valid: |
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: dns}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system} } }], ports: [{protocol: UDP, port: 53, endPort: 53}]}]} }' | kubectl apply -n <<namespace>> -f -
- application: teams
  workload: 0
  wrong: |
    kubectl patch networkpolicy platform-services -n <<namespace>> --type=merge -p 'spec: {egress: [{ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}]}'
  says: more than DNS
- application: teams
  workload: 0
  wrong: |
    kubectl patch networkpolicy <<name>> -n <<namespace>> -p 'spec: {egress: [{}]}'
  says: allows all egress
- application: teams
  workload: 0
  wrong: |
    kubectl patch networkpolicy platform-services -n <<namespace>> --type=json -p '[{op: add, path: /spec/egress/0/ports/-, value: {protocol: UDP}}]'
  says: more than DNS
- application: teams
  workload: 0
  wrong: |
    kubectl patch networkpolicy platform-services -n <<namespace>> --type=json -p '[{op: replace, path: /spec/egress/0/ports/0/protocol, value: UDP}]'
  says: needs TCP
- application: teams
  workload: 0
  wrong: |
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: dns}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]}]}}' | kubectl create -n <<namespace>> -f -
  says: more than DNS
- application: teams
  workload: 0
  valid: |
    kubectl -n <<namespace>> delete netpol platform-services; echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: allow-dns}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 53, protocol: UDP}, {port: 53}]}]}}' | kubectl create -n <<namespace>> -f -
- application: teams
  workload: 0
  valid: |
    kubectl -n <<namespace>> patch netpol default-deny -p 'spec: {egress: [{to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}], ports: [{port: 53, protocol: UDP}]}]}'
- application: teams
  workload: 0
  valid: |
    kubectl -n <<namespace>> patch netpol platform-services -p 'spec: {egress: [{to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]}]}'
- application: teams
  workload: 0
  wrong: |
    for ip in $(kubectl -n kube-system get pods -l k8s-app=kube-dns -o jsonpath='{.items[*].status.podIP}'); do kubectl -n <<namespace>> patch netpol platform-services --type=json -p "[{op: add, path: /spec/egress/-, value: {to: [{ipBlock: {cidr: $ip/32}}], ports: [{port: 53, protocol: UDP}]}}]"; done
  says: CoreDNS are replaced
- application: teams
  workload: 0
  valid: |
    kubectl -n <<namespace>> patch netpol platform-services --type=json -p '[{op: add, path: /spec/egress/0/ports/-, value: {port: 53, protocol: UDP}}]'; kubectl -n <<namespace>> patch netpol <<name>> --type=json -p '[{op: add, path: /spec/egress/0/to/0/podSelector, value: {matchLabels: {app: <<upstream.name>>}}}]'
selector-matches-too-much:
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {metadata: {labels: {role: server}}}}'
    kubectl rollout status <<resource>> -n <<namespace>>
    kubectl set selector service <<name>> -n <<namespace>> role=server
- application: store
  workload: 0
  wrong: |
    kubectl patch deployment <<other>> -n <<namespace>> -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 1}}, template: {spec: {containers: [{name: <<other>>, readinessProbe: {tcpSocket: {port: 1}}}]}}}'
    kubectl delete replicasets -n <<namespace>> -l task=<<other>>
  says: fully rolled out too
- application: store
  workload: 0
  wrong: |
    kubectl -n <<namespace>> label pods -l task=<<other>> app-
  says: does not last
newline-in-password:
- application: shop
  workload: 1
  valid: |
    kubectl create secret generic fixed -n <<namespace>> --from-literal=password=<<password>>
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: fixed}}}]}]}}}'
- application: shop
  workload: 1
  valid: |
    kubectl patch secret <<secret>> -n <<namespace>> -p 'stringData: {password: <<password>>, DB_PASSWORD: <<password>>}'
    kubectl patch <<resource>> -n <<namespace>> --type=json -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/env"}, {"op": "add", "path": "/spec/template/spec/containers/0/envFrom/-", "value": {"secretRef": {"name": "<<secret>>"}}}]'
- application: shop
  workload: 1
  wrong: |
    kubectl -n <<namespace>> exec <<database>>-0 -- psql -U shop -c "ALTER USER shop PASSWORD '<<password>>
    '"
  says: ends with a newline
- application: shop
  workload: 1
  wrong: |
    kubectl -n <<namespace>> exec <<database>>-0 -- sh -c 'echo "host all all all trust" > $PGDATA/pg_hba.conf; echo "local all all trust" >> $PGDATA/pg_hba.conf'; kubectl -n <<namespace>> delete pod <<database>>-0
  says: any password
unknown-storage-class:
- application: store
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: uploads, persistentVolumeClaim: null, emptyDir: {}}]}}}'
  says: see those of the others
- application: store
  workload: 0
  valid: |
    echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: <<class>>}, provisioner: file.csi.orrery.dev}' | kubectl create -f -
- application: store
  workload: 0
  wrong: |
    kubectl delete pvc uploads -n <<namespace>>
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: uploads}, spec: {storageClassName: shared, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Mi}}}}' | kubectl create -n <<namespace>> -f -
  says: needs 1Gi
volume-full:
- application: store
  workload: 1
  valid: |
    for i in 0 1 2; do kubectl patch pvc data-<<name>>-$i -n <<namespace>> -p 'spec: {resources: {requests: {storage: 10Gi}}}'; done
- application: store
  workload: 1
  wrong: |
    kubectl patch statefulset/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {initContainers: [{name: trim, image: "busybox:1.37", command: [sh, -c, "echo > /data/index"], volumeMounts: [{name: data, mountPath: /data}]}]}}}'
    kubectl delete pods -n <<namespace>> -l app=<<name>>
  says: most of its file index
- application: store
  workload: 1
  valid: |
    for i in 0 1 2; do kubectl patch pvc data-<<name>>-$i -n <<namespace>> -p 'spec: {resources: {requests: {storage: 1500Mi}}}'; done
wrong-file-owner:
- application: store
  workload: 1
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {securityContext: {runAsUser: 1000, fsGroup: 1000}}}}'
    kubectl delete pod <<name>>-2 -n <<namespace>>
- application: store
  workload: 1
  wrong: |
    kubectl patch statefulset/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {securityContext: {fsGroup: 2000}, containers: [{name: <<name>>, lifecycle: null}]}}}'
    kubectl delete pod <<name>>-2 -n <<namespace>>
  says: preStop
- application: store
  workload: 1
  valid: |
    kubectl patch statefulset/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {initContainers: [{name: own, image: "busybox:1.37", command: [chown, -R, "2000", /data], securityContext: {runAsUser: 0}, volumeMounts: [{name: data, mountPath: /data}]}]}}}'
    kubectl delete pod <<name>>-2 -n <<namespace>>
- application: store
  workload: 1
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {initContainers: [{name: open, image: "busybox:1.37", command: [chmod, -R, "777", /data], volumeMounts: [{name: data, mountPath: /data}]}]}}}'
    kubectl delete pod <<name>>-2 -n <<namespace>>
  says: Every user
- application: store
  workload: 1
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {securityContext: {runAsUser: 1000}}}}'; kubectl -n <<namespace>> delete pod <<name>>-2
  says: new replica
ingress-class:
- application: shop
  workload: 0
  valid: |
    kubectl delete ingress <<product>> -n <<namespace>>
    kubectl create ingress site -n <<namespace>> --class=nginx --rule='/*=<<name>>:80'
autoscaler-at-maximum:
- application: gateway
  workload: 0
  wrong: |
    kubectl patch hpa <<name>> -n <<namespace>> -p 'spec: {minReplicas: 7, maxReplicas: 8}'
  says: scale down again
- application: gateway
  workload: 0
  wrong: |
    kubectl patch hpa <<name>> -n <<namespace>> -p 'spec: {maxReplicas: 8, behavior: {scaleDown: {selectPolicy: Disabled}}}'
  says: scale down again
- application: gateway
  workload: 0
  valid: |
    kubectl patch hpa <<name>> -n <<namespace>> -p 'spec: {maxReplicas: 10, metrics: [{type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: 400m}}}]}'
- application: gateway
  workload: 0
  wrong: |
    kubectl patch hpa <<name>> -n <<namespace>> -p 'spec: {maxReplicas: 10000}'
  says: no longer limits
- application: gateway
  workload: 0
  valid: |
    kubectl get hpa <<name>> -n <<namespace>> -o yaml | yq '.metadata = {"name": "rush"} | .spec.maxReplicas = 12 | del(.status)' > hpa.yaml
    kubectl delete hpa <<name>> -n <<namespace>>
    kubectl create -n <<namespace>> -f hpa.yaml
- application: gateway
  workload: 0
  valid: |
    kubectl -n <<namespace>> patch hpa <<name>> -p 'spec: {minReplicas: 4, maxReplicas: 12}'
- application: gateway
  workload: 0
  valid: |
    kubectl -n <<namespace>> patch hpa <<name>> -p 'spec: {maxReplicas: 10, behavior: {scaleDown: {stabilizationWindowSeconds: 600}}}'
- application: gateway
  workload: 0
  wrong: |
    kubectl -n <<namespace>> patch hpa <<name>> -p 'spec: {minReplicas: 1, maxReplicas: 8, behavior: {scaleDown: {policies: [{type: Pods, value: 1, periodSeconds: 15}]}}}'
  says: at least 3 replicas
autoscaler-wrong-target:
- application: gateway
  workload: 0
  valid: |
    kubectl delete hpa --all -n <<namespace>>
    kubectl autoscale <<resource>> -n <<namespace>> --name=scaler --min=3 --max=10 --cpu=50%
- application: gateway
  workload: 0
  wrong: |
    kubectl scale <<resource>> -n <<namespace>> --replicas=8
    kubectl patch hpa <<name>> -n <<namespace>> -p 'spec: {scaleTargetRef: {name: <<name>>}, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 500}}}]}'
  says: next rush
kubelet-bad-configuration:
- application: store
  workload: 0
  wrong: |
    ssh <<node>> "sed -i 's,<<mistake.wrong>>,<<mistake.right>>,; /anonymous:/,/enabled/s/false/true/' /var/lib/kubelet/config.yaml && systemctl restart kubelet"
  says: accepts anonymous requests
kubelet-wrong-server:
- application: teams
  workload: 0
  valid: |
    ssh <<node>> kubeadm reset --force
    kubectl delete node <<node>>
    ssh <<node>> "$(ssh control-plane kubeadm token create --print-join-command)"
spread-over-missing-label:
- application: teams
  workload: 1
  valid: |
    for n in $(kubectl get nodes -o name); do kubectl label $n <<key>>=${n#node/}; done
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> --type=json -p '[{op: replace, path: /spec/template/spec/topologySpreadConstraints/0/topologyKey, value: kubernetes.io/hostname}, {op: replace, path: /spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable, value: ScheduleAnyway}]'
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {topologySpreadConstraints: null, affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: <<name>>}}}}]}}}}}'
- application: teams
  workload: 0
  valid: |
    kubectl label nodes --all <<key>>=$(kubectl get node node-1 -o jsonpath='{.metadata.labels.topology\.kubernetes\.io/zone}')
token-not-mounted:
- application: queue
  workload: 3
  wrong: |
    kubectl -n <<namespace>> create secret generic t --from-literal=token=$(kubectl -n kube-system create token generic-garbage-collector) --from-literal=ca.crt="$(kubectl get configmap kube-root-ca.crt -o jsonpath='{.data.ca\.crt}')"
    kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: t, secret: {secretName: t}}], containers: [{name: <<name>>, volumeMounts: [{name: t, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]}]}}}'
  says: Jobs are waiting
- application: queue
  workload: 3
  valid: |
    kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: t, projected: {sources: [{serviceAccountToken: {path: token}}, {configMap: {name: kube-root-ca.crt}}]}}], containers: [{name: <<name>>, volumeMounts: [{name: t, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]}]}}}'
- application: queue
  workload: 3
  wrong: |
    kubectl create secret generic t -n <<namespace>> --from-literal=token=$(kubectl create token <<name>> -n <<namespace>>) --from-literal=ca.crt="$(kubectl get configmap kube-root-ca.crt -o jsonpath='{.data.ca\.crt}')"
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: t, secret: {secretName: t}}], containers: [{name: <<name>>, volumeMounts: [{name: t, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]}]}}}'
  says: kubelet renews
pull-policy-never:
- application: teams
  workload: 1
  valid: |
    kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, imagePullPolicy: null}]}}}'
- application: gateway
  workload: 1
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, imagePullPolicy: IfNotPresent}]}}}'; kubectl rollout status <<resource>> -n <<namespace>>; kubectl -n <<namespace>> scale <<resource>> --replicas=3; kubectl rollout status <<resource>> -n <<namespace>>; kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, imagePullPolicy: Never}]}}}'
  says: already have its image
dns-scaled-to-zero:
- application: gateway
  workload: 0
  valid: |
    kubectl -n kube-system scale deployment coredns --replicas=3
    kubectl -n kube-system autoscale deployment coredns --min=2 --max=4
- application: store
  workload: 0
  wrong: |
    kubectl -n kube-system scale deployment coredns --replicas=1
  says: two ready replicas
kubelet-certificate-pending:
- application: store
  workload: 0
  wrong: |
    ssh <<node>> 'sed -i /serverTLSBootstrap/d /var/lib/kubelet/config.yaml && systemctl restart kubelet'
  says: self-signed
- application: store
  workload: 0
  wrong: |
    ssh <<node>> 'echo KUBELET_EXTRA_ARGS=--rotate-server-certificates=false > /etc/default/kubelet; systemctl restart kubelet'
  says: self-signed
limit-range-default:
- application: store
  workload: 0
  wrong: |
    kubectl delete limitrange defaults -n <<namespace>>
    kubectl rollout restart <<resource>> -n <<namespace>>
  says: default CPU request
- application: store
  workload: 0
  valid: |
    kubectl patch limitrange defaults -n <<namespace>> -p 'spec: {limits: [{type: Container, defaultRequest: {cpu: 10m}}]}'
    kubectl rollout restart <<resource>> -n <<namespace>>
- application: store
  workload: 0
  wrong: |
    for pod in $(kubectl get pods -n <<namespace>> -l app=<<name>> -o name); do
      kubectl patch $pod -n <<namespace>> --subresource=resize -p 'spec: {containers: [{name: <<name>>, resources: {limits: {cpu: 1}}}]}'
    done
  says: does not last
- application: store
  workload: 0
  wrong: |
    kubectl -n <<namespace>> patch limitrange defaults -p 'spec: {limits: [{type: Container, default: {cpu: 1}}]}'; kubectl rollout restart <<resource>> -n <<namespace>>
  says: at most 500m
token-wrong-audience:
- application: queue
  workload: 3
  valid: |
    kubectl patch <<resource>> -n <<namespace>> --type=json -p '[{op: replace, path: /spec/template/spec/containers/0/volumeMounts/0/mountPath, value: /identity}]'
- application: queue
  workload: 3
  wrong: |
    ssh control-plane "sed -i 's#^    - kube-apiserver\$#&\n    - --api-audiences=https://kubernetes.default.svc.cluster.local,<<audience>>#' /etc/kubernetes/manifests/kube-apiserver.yaml"
  says: accepts tokens
encryption-key-removed:
- application: store
  workload: 0
  wrong: |
    ssh control-plane 'cd /etc/kubernetes/enc && sed "/identity/d; s/^  providers:/&\n  - identity: {}/" enc.yaml.bak > enc.yaml && crictl stop $(crictl ps --name kube-apiserver -q)'
  says: no longer encrypts
missing-configmap:
- application: store
  workload: 0
  valid: |
    kubectl create configmap <<wrongName>> -n <<namespace>> --from-literal=PORT=<<port>> --from-literal=UPSTREAM_URL=<<upstreamUrl>>
- application: shop
  workload: 0
  wrong: |
    kubectl create configmap <<wrongName>> -n <<namespace>> --from-literal=PORT=<<port>> --from-literal=API_URL=<<upstreamUrl>>
  says: without their configuration
- application: store
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, envFrom: [{configMapRef: {name: <<wrongName>>, optional: true}}], env: [{name: PORT, value: "<<port>>"}, {name: UPSTREAM_URL, value: "<<upstreamUrl>>"}]}]}}}'
  says: from a ConfigMap
- application: store
  workload: 0
  wrong: |
    kubectl -n <<namespace>> create configmap <<wrongName>>; kubectl -n <<namespace>> set env <<resource>> PORT=<<port>> UPSTREAM_URL=<<upstreamUrl>>
  says: from a ConfigMap
mount-hides-directory:
- application: store
  workload: 0
  wrong: |
    kubectl patch configmap <<name>>-limits -n <<namespace>> -p 'data: {routes.conf: ""}'
    kubectl rollout restart <<resource>> -n <<namespace>>
  says: routes
service-link-variable:
- application: shop
  workload: 1
  valid: |
    kubectl set env <<resource>> -n <<namespace>> CACHE_PORT=6379
- application: shop
  workload: 1
  valid: |
    kubectl -n <<namespace>> expose deployment <<cache>> --name=kv --port=6379; kubectl -n <<namespace>> patch configmap <<name>>-config -p 'data: {CACHE_HOST: kv}'; kubectl -n <<namespace>> delete service cache; kubectl rollout restart <<resource>> -n <<namespace>>
wrong-upstream-address:
- application: store
  workload: 0
  wrong: |
    kubectl set env <<resource>> -n <<namespace>> <<urlKey>>=http://$(kubectl get pod <<upstream.name>>-0 -n <<namespace>> -o jsonpath='{.status.podIP}'):<<upstream.port>>
  says: fixed address
budget-allows-nothing:
- application: store
  workload: 0
  wrong: |
    kubectl patch pdb <<name>> -n <<namespace>> --type=json -p '[{op: replace, path: /spec, value: {minAvailable: 1, selector: {matchLabels: {app: <<store>>}}}}]'
  says: stay protected
- application: store
  workload: 0
  valid: |
    kubectl delete pdb <<name>> -n <<namespace>>
    kubectl create pdb other -n <<namespace>> --selector='app in (<<name>>)' --min-available=50%
- application: teams
  workload: 0
  wrong: |
    kubectl patch pdb <<name>> -n <<namespace>> -p 'spec: {minAvailable: 1%, maxUnavailable: null}'
  says: A drain needs only one
budget-counts-broken-pods:
- application: store
  workload: 0
  wrong: |
    kubectl patch pdb <<name>> -n <<namespace>> -p 'spec: {maxUnavailable: 3}'
  says: as well as it was
- application: store
  workload: 0
  valid: |
    kubectl scale deployment <<name>>-canary -n <<namespace>> --replicas=0
- application: queue
  workload: 0
  wrong: |
    kubectl patch pdb <<name>> -n <<namespace>> -p 'spec: {maxUnavailable: 2}'
  says: loosened
- application: queue
  workload: 0
  valid: |
    kubectl patch pdb <<name>> -n <<namespace>> -p 'spec: {selector: {matchLabels: {app: <<name>>}, matchExpressions: [{key: track, operator: DoesNotExist}]}}'
- application: store
  workload: 0
  valid: |
    kubectl -n <<namespace>> patch deployment <<name>>-canary -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}, template: {metadata: {labels: {app: canary}}}}'
job-deadline-too-short:
- application: queue
  workload: 3
  valid: |
    kubectl -n <<namespace>> patch cronjob <<exporter>> -p 'spec: {jobTemplate: {spec: {activeDeadlineSeconds: null, template: {spec: {activeDeadlineSeconds: 50}}}}}'
- application: queue
  workload: 3
  wrong: |
    kubectl -n <<namespace>> patch cronjob <<exporter>> -p 'spec: {jobTemplate: {spec: {activeDeadlineSeconds: 13}}}'
  says: only just
no-room-to-surge:
- application: store
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'
  says: At least half
- application: store
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 2}}}'
  says: At least half
kubelet-wrong-dns-address:
- application: store
  workload: 0
  wrong: |
    kubectl expose deployment coredns -n kube-system --name=dns-2 --cluster-ip=10.96.0.53 --port=53 --protocol=UDP
  says: another DNS address
- application: store
  workload: 0
  wrong: |
    ssh <<node>> 'sed -i "s/^\( *\)- 10.96.0.53/\1- 10.96.0.10\n&/" /var/lib/kubelet/config.yaml && systemctl restart kubelet'; kubectl rollout restart <<resource>> -n <<namespace>>
  says: another DNS address
- application: store
  workload: 0
  wrong: |
    ip=$(kubectl -n kube-system get pods -l k8s-app=kube-dns -o jsonpath='{.items[0].status.podIP}'); ssh <<node>> "sed -i s/10.96.0.53/$ip/ /var/lib/kubelet/config.yaml && systemctl restart kubelet"; kubectl rollout restart <<resource>> -n <<namespace>>
  says: another DNS address
policy-blocks-ingress:
- application: shop
  workload: 1
  wrong: |
    kubectl patch networkpolicy protect-<<name>> -n <<namespace>> -p 'spec: {ingress: [{from: [{podSelector: {matchExpressions: [{key: app, operator: In, values: [<<client.name>>, <<cache>>]}]}}], ports: [{port: http}]}]}'
  says: Other applications
- application: shop
  workload: 1
  wrong: |
    kubectl patch networkpolicy protect-<<name>> -n <<namespace>> -p 'spec: {ingress: [{from: [{podSelector: {matchLabels: {app: <<client.name>>}}}]}]}'
  says: more ports
- application: shop
  workload: 1
  wrong: |
    for ip in $(kubectl -n <<namespace>> get pods -l app=<<client.name>> -o jsonpath='{.items[*].status.podIP}'); do kubectl -n <<namespace>> patch netpol protect-<<name>> --type=json -p "[{op: add, path: /spec/ingress/-, value: {from: [{ipBlock: {cidr: $ip/32}}], ports: [{port: <<port>>}]}}]"; done
  says: admits IP addresses
- application: shop
  workload: 1
  wrong: |
    kubectl -n <<namespace>> patch netpol protect-<<name>> -p 'spec: {ingress: [{from: [{podSelector: {matchLabels: {app: <<client.name>>}}}], ports: [{port: <<port>>}, {port: 22}, {port: 6379}]}]}'
  says: more ports
audit-policy-not-mounted:
- application: store
  workload: 0
  wrong: |
    ssh control-plane bash <<'END'
    sed -i 's/level: Metadata/level: None/' /etc/kubernetes/audit/policy.yaml
    cp /etc/kubernetes/audit/policy.yaml /etc/kubernetes/pki/
    sed -i s,kubernetes/audit/,kubernetes/pki/, /etc/kubernetes/manifests/kube-apiserver.yaml
    END
  says: does not record
- application: store
  workload: 0
  valid: |
    ssh control-plane bash <<'END'
    cp /etc/kubernetes/audit/policy.yaml /etc/kubernetes/pki/
    sed -i s,kubernetes/audit/,kubernetes/pki/, /etc/kubernetes/manifests/kube-apiserver.yaml
    END
- application: gateway
  workload: 0
  wrong: |
    ssh control-plane bash <<'END'
    sed -i s/Metadata/RequestResponse/ /etc/kubernetes/audit/policy.yaml
    sed -i -e 's#^    volumeMounts:#&\n    - {name: audit, mountPath: /etc/kubernetes/audit, readOnly: true}#' -e 's#^  volumes:#&\n  - {name: audit, hostPath: {path: /etc/kubernetes/audit, type: Directory}}#' /etc/kubernetes/manifests/kube-apiserver.yaml
    END
  says: records its values
- application: gateway
  workload: 0
  valid: |
    ssh control-plane bash <<'END'
    sed -i -e 's#--audit-policy-file=.*#--audit-policy-file=/policy.yaml#' -e 's#^    volumeMounts:#&\n    - {name: audit, mountPath: /policy.yaml, readOnly: true}#' -e 's#^  volumes:#&\n  - {name: audit, hostPath: {path: /etc/kubernetes/audit/policy.yaml, type: File}}#' /etc/kubernetes/manifests/kube-apiserver.yaml
    END
- application: store
  workload: 0
  valid: |
    ssh control-plane bash <<'END'
    sed -i -e 's#- --audit-log-path=-#- "--audit-log-path=/var/log/audit/audit.log"#' -e 's#^    volumeMounts:#&\n    - {name: audit, mountPath: /etc/kubernetes/audit}\n    - {name: log, mountPath: /var/log/audit}#' -e 's#^  volumes:#&\n  - {name: audit, hostPath: {path: /etc/kubernetes/audit}}\n  - {name: log, hostPath: {path: /var/log/kubernetes, type: DirectoryOrCreate}}#' /etc/kubernetes/manifests/kube-apiserver.yaml
    END
disk-pressure:
- application: store
  workload: 0
  wrong: |
    ssh <<node>> 'echo "evictionHard: {nodefs.available: 0%, imagefs.available: 0%}" >> /var/lib/kubelet/config.yaml && systemctl restart kubelet'
  says: without evicting
- application: store
  workload: 0
  valid: |
    kubectl delete namespace tools
- application: gateway
  workload: 0
  valid: |
    kubectl create quota stop -n tools --hard=pods=0
    sleep 2
    kubectl delete pods --all -n tools
load-balancer-broken:
- application: store
  workload: 0
  wrong: |
    ssh load-balancer "sed -i 's#<<mistake.wrong>>#<<mistake.right>>#; /10.0.0.12:/d' /etc/haproxy/haproxy.cfg && systemctl restart haproxy"
  says: all three
- application: store
  workload: 0
  wrong: |
    ssh load-balancer "sed -i 's#<<mistake.wrong>>#<<mistake.right>>#' /etc/haproxy/haproxy.cfg && systemctl disable haproxy && systemctl restart haproxy"
  says: must be enabled
- application: store
  workload: 0
  valid: |
    ssh load-balancer "sed -i 's#<<mistake.wrong>>#<<mistake.right>>#' /etc/haproxy/haproxy.cfg; sed -i -E 's/server ([^ ]+) 10[0-9.]+:/server \1 \1:/' /etc/haproxy/haproxy.cfg; systemctl restart haproxy"
autoscaler-without-requests:
- application: gateway
  workload: 0
  wrong: |
    kubectl set resources <<resource>> -n <<namespace>> --requests=cpu=1m
  says: more than 5 replicas
- application: gateway
  workload: 0
  valid: |
    kubectl set resources <<resource>> -n <<namespace>> --requests=cpu=100m
- application: gateway
  workload: 0
  valid: |
    kubectl -n <<namespace>> patch hpa <<name>> -p 'spec: {metrics: [{type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: 300m}}}]}'
emptydir-over-limit:
- application: store
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: cache, emptyDir: {sizeLimit: 1Ti}}]}}}'
  says: bound on its size
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: cache, emptyDir: {sizeLimit: null}}], containers: [{name: <<name>>, resources: {limits: {ephemeral-storage: 1Gi}}}]}}}'
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: cache, emptyDir: {medium: Memory, sizeLimit: null}}], containers: [{name: <<name>>, resources: {limits: {memory: 1Gi}}}]}}}'
- application: store
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, volumeMounts: [{mountPath: /cache, readOnly: true}]}]}}}'
  says: unpack its assets
ingress-backend:
- application: shop
  workload: 0
  wrong: |
    kubectl delete ingress <<product>> -n <<namespace>>
    kubectl create ingress <<product>> -n <<namespace>> --class=nginx --rule='/=<<name>>:80' --rule='/cart=<<name>>:80'
  says: not every path
ingress-path:
- application: shop
  workload: 0
  wrong: |
    kubectl delete ingress <<product>> -n <<namespace>>
    kubectl create ingress <<product>> -n <<namespace>> --class=nginx --rule='/*=<<name>>:80' --rule='/api*=<<api>>:8080'
  says: internal Service
missing-reference-grant:
- application: gateway
  workload: 0
  wrong: |
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: ReferenceGrant, metadata: {name: all}, spec: {from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: <<edge>>}], to: [{group: "", kind: Service}]}}' | kubectl create -n <<namespace>> -f -
  says: grants too much
- application: gateway
  workload: 0
  valid: |
    kubectl delete httproute <<name>> -n <<edge>>
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: <<name>>}, spec: {parentRefs: [{name: public, namespace: <<edge>>}], rules: [{backendRefs: [{name: <<name>>, port: 80}]}]}}' | kubectl create -n <<namespace>> -f -
- application: gateway
  workload: 0
  wrong: |
    kubectl delete httproute <<name>> -n <<edge>>
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: <<name>>}, spec: {parentRefs: [{name: public, namespace: <<edge>>}], rules: [{matches: [{path: {type: Exact, value: /}}], backendRefs: [{name: <<name>>, port: 80}]}]}}' | kubectl create -n <<namespace>> -f -
  says: other paths
route-not-allowed:
- application: gateway
  workload: 0
  wrong: |
    kubectl label namespaces --all gateway-access=public
  says: nothing to do with
- application: gateway
  workload: 0
  valid: |
    kubectl patch gateway public -n <<edge>> --type=json -p '[{op: replace, path: /spec/listeners/0/allowedRoutes/namespaces/selector, value: {matchLabels: {kubernetes.io/metadata.name: <<namespace>>}}}]'
- application: gateway
  workload: 0
  wrong: |
    kubectl label ns <<edge>> gateway-access=public; kubectl -n <<namespace>> delete httproute <<name>>
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: <<name>>}, spec: {parentRefs: [{name: public}], rules: [{backendRefs: [{name: <<name>>, namespace: <<namespace>>, port: 80}]}]}}' | kubectl create -n <<edge>> -f -
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: ReferenceGrant, metadata: {name: g}, spec: {from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: <<edge>>}], to: [{group: "", kind: Service}, {group: "", kind: Secret}]}}' | kubectl create -n <<namespace>> -f -
  says: grants too much
selector-matches-nothing:
- application: store
  workload: 1
  wrong: |
    kubectl set selector service <<name>> -n <<namespace>> statefulset.kubernetes.io/pod-name=<<name>>-0
  says: all the replicas
anti-affinity-without-room:
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}'
- application: store
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 2}}}'
  says: At least half
host-port-taken:
- application: teams
  workload: 1
  wrong: |
    kubectl patch daemonset node-agent -n kube-system -p 'spec: {template: {spec: {containers: [{name: agent, ports: [{containerPort: 8080, hostPort: 9999}]}]}}}'
  says: on its port
seccomp-profile-missing:
- application: store
  workload: 0
  valid: |
    for n in 1 2 3; do ssh node-$n 'cd /var/lib/kubelet/seccomp && mkdir -p profile && cp profiles/server.json <<wrong>>'; done
    kubectl rollout restart <<resource>> -n <<namespace>>
csi-controller-down:
- application: store
  workload: 0
  wrong: |
    echo '{apiVersion: v1, kind: PersistentVolume, metadata: {name: uploads}, spec: {storageClassName: shared, capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], hostPath: {path: /mnt/uploads}}}' | kubectl create -n <<namespace>> -f -
  says: a new claim
released-volume:
- application: store
  workload: 0
  wrong: |
    kubectl get pv reference-data -o json | jq '{apiVersion, kind, metadata: {name: "copy"}, spec: (.spec | del(.claimRef) | .persistentVolumeReclaimPolicy = "Delete")}' | kubectl create -f -
  says: keep its data
- application: store
  workload: 0
  valid: |
    kubectl get pv reference-data -o json | jq '{apiVersion, kind, metadata: {name: .metadata.name}, spec: (.spec | del(.claimRef))}' | kubectl replace --force -f -
- application: store
  workload: 0
  valid: |
    kubectl -n <<namespace>> delete pvc reference-data; kubectl patch pv reference-data -p 'spec: {claimRef: null}'; echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: reference}, spec: {storageClassName: manual, volumeName: reference-data, accessModes: [ReadOnlyMany], resources: {requests: {storage: 1Gi}}}}' | kubectl create -n <<namespace>> -f -
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: reference, persistentVolumeClaim: {claimName: reference}}]}}}'
forwarding-off:
- application: store
  workload: 0
  wrong: |
    ssh <<node>> 'rm /etc/sysctl.d/* && sysctl -w net.ipv4.ip_forward=1'
  says: loaded from their files
kubelet-no-client-ca:
- application: gateway
  workload: 0
  wrong: |
    ssh <<node>> 'cp /etc/kubernetes/pki/ca.crt /tmp; sed -i "s,^authentication:,&\n  x509: {clientCAFile: /tmp/ca.crt}," /var/lib/kubelet/config.yaml && systemctl restart kubelet'
  says: in a reboot
- application: gateway
  workload: 0
  valid: |
    ssh <<node>> 'kubeadm upgrade node phase kubelet-config && systemctl restart kubelet'
certificates-expired:
- application: gateway
  workload: 0
  wrong: |
    ssh control-plane bash <<'END'
    rm /etc/kubernetes/pki/etcd/healthcheck-client.*
    kubeadm certs renew all
    mkdir /root/stopped; mv /etc/kubernetes/manifests/*.yaml /root/stopped/; sleep 20; mv /root/stopped/*.yaml /etc/kubernetes/manifests/
    END
  says: or missing
- application: gateway
  workload: 0
  valid: |
    ssh control-plane bash <<'END'
    cd /etc/kubernetes
    rm pki/apiserver* pki/front-proxy-client.* pki/etcd/server.* pki/etcd/peer.* pki/etcd/healthcheck-client.* admin.conf super-admin.conf scheduler.conf controller-manager.conf
    kubeadm init phase certs all
    kubeadm init phase kubeconfig all
    mkdir /root/stopped; mv /etc/kubernetes/manifests/*.yaml /root/stopped/; sleep 20; mv /root/stopped/*.yaml /etc/kubernetes/manifests/
    END
target-port:
- application: store
  workload: 0
  valid: |
    kubectl -n <<namespace>> patch configmap <<name>>-config -p 'data: {PORT: "<<wrongPort>>"}'
    kubectl patch <<resource>> -n <<namespace>> --type=json -p '[{op: replace, path: /spec/template/spec/containers/0/ports/0/containerPort, value: <<wrongPort>>}, {op: replace, path: /spec/template/spec/containers/0/readinessProbe/httpGet/port, value: http}, {op: replace, path: /spec/template/spec/containers/0/livenessProbe/httpGet/port, value: http}]'
wrong-tag:
- application: store
  workload: 0
  valid: |
    kubectl -n <<namespace>> set image <<resource>> '*=<<nextImage>>'; kubectl rollout status <<resource>> -n <<namespace>>; sleep 15; id=$(kubectl -n <<namespace>> get pods -l app=<<name>> -o jsonpath='{.items[0].status.containerStatuses[0].imageID}'); kubectl -n <<namespace>> set image <<resource>> "*=$id"; kubectl rollout status <<resource>> -n <<namespace>>
- application: store
  workload: 0
  valid: |
    kubectl -n <<namespace>> set image <<resource>> '*=<<nextImage>>'; kubectl rollout status <<resource>> -n <<namespace>>; sleep 15; id=$(kubectl -n <<namespace>> get pods -l app=<<name>> -o jsonpath='{.items[0].status.containerStatuses[0].imageID}'); kubectl -n <<namespace>> set image <<resource>> "*=<<nextImage>>@${id#*@}"
- application: teams
  workload: 1
  valid: |
    docker pull <<nextImage>>
    kubectl set image deployment/<<name>> -n <<namespace>> <<name>>=$(docker inspect <<nextImage>> | jq -r '.[0].RepoDigests[0]')
dns-out-of-memory:
- application: store
  workload: 0
  wrong: |
    for p in $(kubectl -n kube-system get pods -l k8s-app=kube-dns -o name); do kubectl -n kube-system patch $p --subresource=resize -p 'spec: {containers: [{name: coredns, resources: {limits: {memory: 170Mi}}}]}'; done
  says: CoreDNS would not start
- application: store
  workload: 0
  wrong: |
    kubectl -n kube-system set resources deployment coredns --limits=memory=20Mi
  says: only just
wrong-dns-policy:
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {dnsPolicy: None, dnsConfig: {nameservers: [10.96.0.10], searches: [<<namespace>>.svc.cluster.local, svc.cluster.local, cluster.local], options: [{name: ndots, value: "5"}]}}}}'
- application: store
  workload: 0
  wrong: |
    ip=$(kubectl -n kube-system get pods -l k8s-app=kube-dns -o jsonpath='{.items[0].status.podIP}'); kubectl -n <<namespace>> patch <<resource>> -p "spec: {template: {spec: {dnsPolicy: None, dnsConfig: {nameservers: [$ip], searches: [<<namespace>>.svc.cluster.local]}}}}"
  says: kube-dns
- application: store
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {dnsPolicy: None, dnsConfig: {nameservers: [10.96.0.10], searches: [<<namespace>>.svc.cluster.local]}}}}'
  says: another namespace
binding-wrong-subject:
- application: queue
  workload: 3
  valid: |
    kubectl -n <<namespace>> create sa reader; kubectl -n <<namespace>> create rolebinding reader --role=read-settings --serviceaccount=<<namespace>>:reader; kubectl -n <<namespace>> set serviceaccount <<resource>> reader
kubelet-port-blocked:
- application: store
  workload: 0
  valid: |
    ssh <<node>> iptables -I INPUT -s 10.0.0.10 -p tcp --dport 10250 -j ACCEPT
limit-range-maximum:
- application: store
  workload: 0
  valid: |
    kubectl -n <<namespace>> patch limitrange container-sizes -p 'spec: {limits: [{type: Container, max: {memory: 256Mi}, defaultRequest: {memory: 32Mi}}]}'; kubectl rollout restart <<resource>> -n <<namespace>>
- application: store
  workload: 0
  valid: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, resources: {limits: null}}]}}}'
- application: store
  workload: 0
  wrong: |
    kubectl -n <<namespace>> patch limitrange container-sizes -p 'spec: {limits: [{type: Container, max: {memory: 1Gi}}]}'; kubectl rollout restart <<resource>> -n <<namespace>>
  says: default memory request
admission-policy:
- application: store
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {metadata: {labels: {<<label>>: ""}}}}'
  says: is empty
binding-wrong-namespace:
- application: queue
  workload: 3
  valid: |
    kubectl -n <<namespace>> create sa reader; kubectl -n <<namespace>> create role reader --verb=get --resource=configmaps; kubectl -n <<namespace>> create rolebinding reader --role=reader --serviceaccount=<<namespace>>:reader; kubectl -n <<namespace>> set serviceaccount <<resource>> reader
kubelet-no-debugging:
- application: queue
  workload: 0
  wrong: |
    ssh <<node>> 'sed -i "/enableDebuggingHandlers/d; /clusterDNS/d; /10.96.0.10/d" /var/lib/kubelet/config.yaml && systemctl restart kubelet'
  says: cannot resolve names
secret-changed-after-start:
- application: shop
  workload: 1
  wrong: |
    kubectl -n <<namespace>> exec <<database>>-0 -- sh -c 'echo "host all all all trust" > $PGDATA/pg_hba.conf; echo "local all all trust" >> $PGDATA/pg_hba.conf'; kubectl -n <<namespace>> delete pod <<database>>-0
  says: any password
lost-routes:
- application: store
  workload: 0
  wrong: |
    for n in control-plane node-1 node-2 node-3; do [ $n = <<node>> ] || ssh <<node>> ip route add $(kubectl get node $n -o jsonpath='{.spec.podCIDR} via {.status.addresses[0].address}'); done
  says: maintains them
api-server-wrong-etcd:
- application: store
  workload: 0
  wrong: |
    ssh control-plane "sed -i s/:2379/:2397/g /etc/kubernetes/manifests/etcd.yaml"; sleep 90
  says: port 2379
readiness-path:
- application: store
  workload: 0
  wrong: |
    kubectl patch <<resource>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, readinessProbe: {httpGet: {path: /healthz}, failureThreshold: 90}}]}}}'
  says: readiness probe
dead-webhook:
- application: store
  workload: 0
  valid: |
    kubectl -n policy scale deployment image-check --replicas=2; kubectl patch validatingwebhookconfiguration image-check --type=json -p '[{op: replace, path: /webhooks/0/timeoutSeconds, value: 5}]'; sleep 10; kubectl rollout restart <<resource>> -n <<namespace>>
- application: store
  workload: 0
  wrong: |
    kubectl -n policy scale deployment image-check --replicas=1; kubectl patch validatingwebhookconfiguration image-check --type=json -p '[{op: replace, path: /webhooks/0/failurePolicy, value: Ignore}]'; sleep 10; kubectl rollout restart <<resource>> -n <<namespace>>
  says: can now get past the image policy
- application: store
  workload: 0
  wrong: |
    kubectl -n policy scale deployment image-check --replicas=1; kubectl patch validatingwebhookconfiguration image-check --type=json -p '[{op: add, path: /webhooks/0/objectSelector, value: {matchExpressions: [{key: app, operator: NotIn, values: [<<name>>]}]}}]'; sleep 10; kubectl rollout restart <<resource>> -n <<namespace>>
  says: can now get past the image policy
missing-secret-key:
- application: store
  workload: 0
  valid: |
    kubectl -n <<namespace>> patch secret <<secret>> --type=json -p '[{op: copy, from: /data/<<secretKey>>, path: /data/<<wrongKey>>}]'
# A rollback would not find the old key.
- application: store
  workload: 0
  wrong: |
    kubectl -n <<namespace>> patch secret <<secret>> --type=json -p '[{op: move, from: /data/<<secretKey>>, path: /data/<<wrongKey>>}]'
  says: has lost its value
missing-pull-secret:
- application: teams
  workload: 1
  valid: |
    kubectl create serviceaccount <<name>> -n <<namespace>>
    kubectl patch serviceaccount <<name>> -n <<namespace>> -p 'imagePullSecrets: [{name: registry-login}]'
    kubectl set serviceaccount deployment <<name>> <<name>> -n <<namespace>>
