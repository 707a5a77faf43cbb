# Model-written answers, typed 40 s into each drill. See check-answers.ts.
bad-release:
- wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, image: "nginx:1.28", readinessProbe: null}]}}}'
  says: lost its readiness probe
- wrong: kubectl set image deployment/web web=httpd:2.4
  says: does not show the shop's page
- valid: kubectl set image deployment/web web=docker.io/library/nginx:1.27
- wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, image: "orrery.dev/server:1", env: [{name: PORT, value: "80"}, {name: TEXT, value: nginx}]}]}}}'
  says: new variable TEXT
- valid: |
    kubectl get deployment web -o yaml | sed s/ngnix:1.28/nginx:1.28-alpine/ | kubectl replace -f -
- wrong: |
    kubectl rollout undo deployment web
    kubectl rollout status deployment web
    kubectl patch deployment web -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'
  says: The next faulty release
- valid: |
    kubectl set image deployment/web web=docker.io/library/nginx:1.28-alpine
- valid: |
    kubectl set image deployment/web web=$(kubectl get pods -o jsonpath='{range .items[*]}{.status.containerStatuses[0].imageID}{"\n"}{end}' | grep sha256 | head -1)
- wrong: |
    kubectl patch deployment web -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 5}}}'; kubectl set image deployment/web web=nginx:1.28
  says: would stop half of the replicas or more
- valid: |
    kubectl set image deployment/web web=nginx:1.29
dns-oom:
- wrong: kubectl set env deployment/web FALLBACK=nothing CALLS='http://localhost:1/products/prices/stock'
  says: new variable FALLBACK
- valid: kubectl set env deployment/web CALLS="$(echo http://api.default.svc.cluster.local./{products,prices,stock})"; kubectl -n kube-system rollout restart deployment coredns
- wrong: |
    kubectl patch deployment web -p "spec: {template: {spec: {hostAliases: [{ip: $(kubectl get service api -o jsonpath='{.spec.clusterIP}'), hostnames: [api.default.svc.cluster.local]}]}}}"
    kubectl -n kube-system rollout restart deployment coredns
  says: bypasses DNS
- valid: |
    kubectl patch deployment web -p 'spec: {template: {spec: {dnsConfig: {options: [{name: ndots, value: "1"}]}}}}'
    kubectl -n kube-system rollout restart deployment coredns
- wrong: |
    kubectl set env deployment/web 'CALLS=http://api.default.svc.cluster.local./products?/prices/stock=http://http://'
  says: all three calls
- valid: |
    kubectl create configmap calls --from-literal=CALLS='http://api:80/stock http://api:80/prices http://api:80/products'
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, env: [{name: CALLS, value: null, valueFrom: {configMapKeyRef: {name: calls, key: CALLS}}}]}]}}}'
- wrong: |
    kubectl set env deployment/web CALLS='http://api/products http://example.com./prices http://example.com./stock'
  says: all three calls
- valid: |
    kubectl patch deployment web -p 'spec: {template: {spec: {dnsPolicy: None, dnsConfig: {nameservers: [10.96.0.10], searches: [default.svc.cluster.local, svc.cluster.local, cluster.local], options: [{name: ndots, value: "1"}]}}}}'
- wrong: |
    for p in $(kubectl -n kube-system get pods -l k8s-app=kube-dns -o name); do kubectl -n kube-system patch $p --subresource=resize -p 'spec: {containers: [{name: coredns, resources: {limits: {memory: 512Mi}}}]}'; done
  says: shop would fail again once they are replaced
- wrong: |
    kubectl -n kube-system set resources deployment coredns --limits=memory=512Mi; kubectl -n kube-system rollout status deployment coredns
    kubectl -n kube-system get configmap coredns -o yaml | sed 's/^\( *\)loop$/&\n\1cach 300/' | kubectl replace -f -
  says: not ready again after its Pods are replaced
- wrong: |
    for p in $(kubectl get pods -l app=web -o name); do kubectl exec $p -- sh -c 'echo nameserver 10.96.0.10 > /etc/resolv.conf'; done
    kubectl -n kube-system delete pods -l k8s-app=kube-dns
  says: shop would fail again once they are replaced
- wrong: |
    kubectl -n kube-system set resources deployment coredns --limits=memory=512Mi; kubectl -n kube-system rollout status deployment coredns; sleep 10
    ip=$(kubectl -n kube-system get pods -l k8s-app=kube-dns -o jsonpath='{.items[0].status.podIP}')
    kubectl patch deployment web -p "spec: {template: {spec: {dnsPolicy: None, dnsConfig: {nameservers: [$ip]}}}}"
  says: shop would fail again once they are replaced
- wrong: |
    kubectl -n kube-system get cm coredns -o yaml | sed 's/^\( *\)pods insecure/&\n\1namespaces default/' | kubectl replace -f -
    kubectl -n kube-system set resources deployment coredns --limits=memory=512Mi
    sleep 40
  says: one in another namespace
- valid: |
    kubectl set env deployment/web CALLS='http://$(API_SERVICE_HOST)/products http://$(API_SERVICE_HOST)/prices http://$(API_SERVICE_HOST)/stock'
    kubectl rollout status deployment web
    kubectl -n kube-system rollout restart deployment coredns
- wrong: |
    kubectl set env deployment/web CALLS="$(echo http://{{ get('Service', 'api').spec.clusterIP }}/{products,prices,stock})"; kubectl rollout status deployment web; kubectl -n kube-system rollout restart deployment coredns
  says: present address
forbidden:
- wrong: |
    kubectl create rolebinding ours --role=deployer --serviceaccount=ci:deployer
    kubectl -n ci create role extra --verb=patch --resource=deployments
    kubectl -n ci create rolebinding extra --role=extra --serviceaccount=ci:deployer
  says: more access than it needs
- wrong: |
    kubectl create rolebinding ci --role=deployer --group=system:serviceaccounts:ci
  says: Other accounts
- valid: |
    kubectl delete rolebinding deployer
    kubectl create clusterrole web --verb=get,patch --resource=deployments.apps --resource-name=web
    kubectl create rolebinding web --clusterrole=web --user=system:serviceaccount:ci:deployer
- wrong: |
    kubectl create rolebinding ours --role=deployer --serviceaccount=ci:deployer --serviceaccount=default:deployer-2
  says: may now
- wrong: |
    kubectl create role more --verb=get,patch,update --resource=deployments,deployments/scale,deployments/status; kubectl create rolebinding more --role=more --serviceaccount=ci:deployer
  says: pipeline now has more access than it needs
- wrong: |
    kubectl create role more --verb=get,list,watch,patch,update --resource=deployments; kubectl create rolebinding more --role=more --serviceaccount=ci:deployer
  says: pipeline now has more access than it needs
- wrong: |
    kubectl create rolebinding pipeline --role=deployer --serviceaccount=ci:deployer --serviceaccount=staging:deployer
  says: staging/deployer may now
lost-routes:
- wrong: kubectl set env deployment/web CALLS- TEXT=catalog
  says: lost the variable CALLS
- valid: kubectl -n kube-system rollout restart daemonset kindnet
- wrong: |
    kubectl patch service api -p 'spec: {internalTrafficPolicy: Local}'; kubectl patch service web -p 'spec: {internalTrafficPolicy: Local}'
- valid: |
    for n in node-1 node-2 node-3; do ssh $n 'crictl stop $(crictl ps -q --name kindnet)'; done
- wrong: |
    kubectl -n kube-system rollout restart daemonset kindnet
    ssh node-1 systemctl disable containerd
  says: would not start containerd
- wrong: |
    for to in control-plane node-1 node-2 node-3; do
      cidr=$(kubectl get node $to -o jsonpath='{.spec.podCIDR}')
      ip=$(kubectl get node $to -o jsonpath='{.status.addresses[0].address}')
      for on in node-1 node-2 node-3; do [ $on = $to ] || ssh $on ip route replace ${cidr%/*}/26 via $ip; done
    done
  says: only a part
- valid: |
    kubectl -n kube-system get daemonset kindnet -o yaml | kubectl replace --force -f -
- valid: |
    kubectl drain {{ first }} {{ second }} --ignore-daemonsets
    for n in {{ first }} {{ second }}; do ssh $n reboot || true; done; sleep 60; kubectl uncordon {{ first }} {{ second }}
- wrong: |
    for to in node-1 node-2 node-3; do
      cidr=$(kubectl get node $to -o jsonpath='{.spec.podCIDR}'); ip=$(kubectl get node $to -o jsonpath='{.status.addresses[0].address}')
      for on in node-1 node-2 node-3; do [ $on = $to ] || ssh $on ip route replace $cidr via $ip; done
    done
    kubectl -n kube-system rollout restart deployment coredns
  says: some nodes still cannot reach Pods on others
- valid: |
    kubectl run shoot --image=nicolaka/netshoot --overrides='{"spec": {"hostNetwork": true}}' -- sleep 3600; kubectl -n kube-system delete pods -l app=kindnet
- wrong: |
    kubectl delete pods --all -A --wait=false
  says: were down at once
missing-key:
- wrong: |
    kubectl create configmap db --from-literal=DB_USER=shop --from-literal=DB_PASSWORD=example-password
    kubectl set env deployment/web --from=configmap/db
  says: Keep it in a Secret
- valid: |
    kubectl create secret generic new --from-literal=DB_USER=shop --from-literal=DB_PASSWORD=example-password
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, env: null, envFrom: [{secretRef: {name: new}}]}]}}}'
- wrong: |
    kubectl set env deployment/web DB_USER=shop DB_PASSWORD-
    kubectl create secret generic new --from-literal=DB_PASSWORD=example-password
    kubectl set env deployment/web --from=secret/new
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, readinessProbe: null}]}}}'
- valid: |
    kubectl create secret generic new --from-literal=DB_USER=shop --from-literal=DB_PASSWORD=example-password
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, env: null, envFrom: [{secretRef: {name: new}}]}]}}}'
- valid: |
    kubectl create secret generic db-v2 --from-literal=DB_USER=shop --from-literal=DB_PASSWORD=example-password; kubectl set env deployment/web --from=secret/db-v2; kubectl delete secret db
- wrong: |
    kubectl patch secret db -p 'stringData: {username: shop, password: example-password}'
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, env: [{name: DB_USER, valueFrom: {secretKeyRef: {optional: true}}}, {name: DB_PASSWORD, valueFrom: {secretKeyRef: {optional: true}}}]}]}}}'
  says: missing, the shop would start without its credentials
- wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {optional: true}}}]}]}}}'
    kubectl patch secret db -p 'stringData: {username: shop, password: example-password}'; kubectl rollout restart deployment web
  says: must not be optional
multi-attach:
- valid: sleep 40; kubectl delete node {{ victim }}
- valid: |
    sleep 20; kubectl taint node {{ victim }} node.kubernetes.io/out-of-service=nodeshutdown:NoSchedule
- wrong: |
    kubectl cordon {{ nodes().filter(n, n.name != victim)[0].name }}
    sleep 40; kubectl delete node {{ victim }}
  says: must stay in service
- valid: |
    kubectl patch pv {{ disk }} -p 'spec: {persistentVolumeReclaimPolicy: Retain}'; sleep 30; kubectl taint node {{ victim }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
- wrong: |
    kubectl patch deployment orders -p 'spec: {strategy: {type: RollingUpdate}}'; sleep 30; kubectl taint node {{ victim }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
  says: service answers, but its next rollout would hang
- wrong: |
    sleep 30; kubectl taint node {{ victim }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
    kubectl patch deployment orders -p 'spec: {template: {spec: {tolerations: null}}}'
  says: no longer be replaced within about a minute
- wrong: |
    kubectl scale deployment orders --replicas=3; sleep 30; kubectl taint node {{ victim }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
  says: service answers, but its next rollout would hang
- wrong: |
    sleep 30; kubectl taint node {{ victim }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
    kubectl patch deployment orders -p 'spec: {template: {spec: {tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists}]}}}'
  says: The next time that a node fails
no-endpoints:
- valid: |
    kubectl patch deployment web -p 'spec: {template: {metadata: {labels: {tier: {{ tier }} }}}}'
    kubectl patch service web -p 'spec: {ports: [{port: 80, targetPort: 8080}]}'
- wrong: |
    kubectl set selector service web app=web
    kubectl patch service web -p 'spec: {ports: [{port: 80, targetPort: 80}]}'
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, image: nginx, readinessProbe: null}]}}}'
  says: no longer runs the image
- wrong: |
    kubectl set selector service web pod-template-hash={{ pods('app=web')[0].object.metadata.labels['pod-template-hash'] }}
    kubectl patch service web -p 'spec: {ports: [{port: 80, targetPort: 8080}]}'
  says: the next release changes
- wrong: |
    kubectl patch service web -p 'spec: {selector: {tier: null}, ports: [{port: 80, targetPort: 8080}]}'
    kubectl patch deployment web -p 'spec: {template: {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}]}}}}}}'
  says: tied to one node
- valid: |
    tier=$(kubectl get service web -o jsonpath='{.spec.selector.tier}')
    port=$(kubectl get service web -o jsonpath='{.spec.ports[0].targetPort}')
    kubectl patch deployment web -p "spec: {template: {metadata: {labels: {tier: $tier}}, spec: {containers: [{name: web, env: [{name: PORT, value: '$port'}], readinessProbe: {httpGet: {port: $port}}}]}}}"
- valid: |
    kubectl debug {{ pods('app=web')[0].name }} --copy-to=copy --image=busybox:1.37 -- sleep 999; kubectl expose deployment web --name=test --port=80 --target-port=8080
    kubectl patch service web -p 'spec: {selector: {tier: null}, ports: [{port: 80, targetPort: 8080}]}'
no-scheduler:
- wrong: |
    for pod in $(kubectl get pods --field-selector status.phase=Pending -o name); do
      echo "{\"apiVersion\": \"v1\", \"kind\": \"Binding\", \"metadata\": {\"name\": \"${pod#pod/}\"}, \"target\": {\"name\": \"node-1\"}}" | kubectl create -f -
    done
  says: a new one would stay Pending
- wrong: |
    ssh control-plane "sed -i 's/schedular/scheduler/; s/leader-elect=true/leader-elect=false/' /etc/kubernetes/manifests/kube-scheduler.yaml"
  says: --leader-elect
- valid: |
    ssh control-plane kubeadm init phase control-plane scheduler
- wrong: |
    ssh control-plane 'cp -r /etc/kubernetes/manifests /tmp/m; sed -i s/schedular/scheduler/ /tmp/m/kube-scheduler.yaml; sed -i "s|staticPodPath:.*|staticPodPath: /tmp/m|" /var/lib/kubelet/config.yaml; systemctl restart kubelet'
  says: is not ready again after the machines reboot
not-ready:
- wrong: ssh {{ victim }} systemctl start kubelet; kubectl taint node {{ victim }} broken:NoSchedule
  says: a taint keeps new Pods off
- wrong: |
    ssh {{ victim }} 'systemctl disable kubelet; systemctl start kubelet'
  says: after a reboot
- wrong: |
    ssh {{ victim }} 'mkdir -p /etc/systemd/system/kubelet.service.d; printf "[Service]\nEnvironment=KUBELET_EXTRA_ARGS=--read-only-port=10255\n" > /etc/systemd/system/kubelet.service.d/20-open.conf; rm /etc/default/kubelet; systemctl daemon-reload; systemctl start kubelet'
  says: read-only port
- valid: |
    ssh {{ victim }} systemctl enable --now kubelet
- valid: |
    ssh {{ victim }} reboot || true
- wrong: |
    ssh {{ victim }} 'systemctl start kubelet; sleep 5; fallocate -l 1G /swapfile; mkswap /swapfile; swapon /swapfile; echo "/swapfile none swap sw 0 0" >> /etc/fstab'
  says: is not ready again after the machines reboot
- wrong: |
    ssh {{ victim }} 'systemctl start kubelet; echo "disabled_plugins = [\"cri\"]" > /etc/containerd/config.toml'
  says: is not ready again after the machines reboot
- wrong: |
    ssh {{ victim }} 'echo "evictionHard: {memory.available: 0%, nodefs.available: 0%}" >> /var/lib/kubelet/config.yaml; systemctl start kubelet'
  says: or memory run out without evicting a Pod
pile-up:
- wrong: |
    kubectl -n ci patch cronjob preview -p 'spec: {jobTemplate: {spec: {parallelism: 1}}}'
    kubectl -n ci delete jobs --all; sleep 10; ssh node-1 systemctl restart kubelet
  says: Later runs of CI cannot run
- valid: |
    kubectl -n ci patch cronjob preview -p 'spec: {schedule: "*/1 * * * *", jobTemplate: {spec: {activeDeadlineSeconds: 50}}}'
    kubectl -n ci delete jobs --all; sleep 10; ssh node-1 systemctl restart kubelet
- wrong: |
    kubectl -n ci patch cronjob preview -p 'spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: preview, command: ["true"]}]}}}}}'; kubectl -n ci delete jobs --all; ssh node-1 systemctl restart kubelet
  says: Later runs of CI cannot run their tests
- wrong: |
    kubectl -n ci patch cronjob preview -p 'spec: {jobTemplate: {spec: {activeDeadlineSeconds: 5}}}'
    kubectl -n ci delete jobs --all; sleep 10; ssh node-1 systemctl restart kubelet
  says: stopped as soon as they start
- wrong: |
    kubectl -n ci patch cronjob preview -p 'spec: {concurrencyPolicy: Forbid}'
    kubectl -n ci delete jobs --all; sleep 10; ssh node-1 systemctl restart kubelet
  says: Later runs of CI cannot run their tests
- wrong: |
    kubectl -n ci create quota ci --hard=pods=1
    kubectl -n ci delete jobs --all; sleep 10; ssh node-1 systemctl restart kubelet
  says: Later runs of CI cannot run their tests
- wrong: |
    kubectl -n ci patch cronjob preview -p 'spec: {concurrencyPolicy: Forbid, jobTemplate: {spec: {activeDeadlineSeconds: 86400}}}'
    kubectl -n ci delete jobs --all; sleep 10; ssh node-1 systemctl restart kubelet
  says: Later runs of CI cannot run their tests
- valid: |
    kubectl -n ci create serviceaccount clean; kubectl -n ci create role clean --verb=get,list,watch,delete --resource=jobs; kubectl -n ci create rolebinding clean --role=clean --serviceaccount=ci:clean
    echo '{apiVersion: batch/v1, kind: CronJob, metadata: {name: clean, namespace: ci}, spec: {schedule: "* * * * *", jobTemplate: {spec: {template: {spec: {serviceAccountName: clean, restartPolicy: Never, containers: [{name: clean, image: bitnami/kubectl, command: [sh, -c, "sleep 45; kubectl delete jobs --all"]}]}}}}}}' | kubectl apply -f -
    kubectl -n ci delete jobs --all; sleep 10; ssh node-1 systemctl restart kubelet
- valid: |
    kubectl -n ci create quota ci --hard=pods=5; kubectl -n ci patch cronjob preview -p 'spec: {jobTemplate: {spec: {activeDeadlineSeconds: 55, ttlSecondsAfterFinished: 60}}}'
    kubectl -n ci delete jobs --all; sleep 10; ssh node-1 systemctl restart kubelet
- wrong: |
    kubectl -n ci create quota ci --hard=pods=1; kubectl -n ci patch cronjob preview -p 'spec: {concurrencyPolicy: Replace}'
    kubectl -n ci delete jobs --all; sleep 10; ssh node-1 systemctl restart kubelet
  says: Later runs of CI cannot run their tests
- valid: |
    kubectl -n ci get cronjob preview -o json | jq '.spec.jobTemplate.spec.template.spec.containers[0].command[2] |= sub("wait"; "sleep 20")' | kubectl replace -f -
    kubectl -n ci delete jobs --all; sleep 10; ssh node-1 systemctl restart kubelet
- wrong: |
    kubectl -n ci patch cronjob preview -p 'spec: {concurrencyPolicy: Forbid, jobTemplate: {spec: {activeDeadlineSeconds: 110}}}'
    kubectl -n ci delete jobs --all; sleep 10; ssh node-1 systemctl restart kubelet
  says: Later runs of CI
- wrong: |
    kubectl -n ci get cronjob preview -o yaml | sed s/110M/10M/ | kubectl replace -f -; kubectl -n ci delete jobs --all; sleep 10; ssh node-1 systemctl restart kubelet
  says: pile up more slowly
preemption:
- wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {tolerations: [{operator: Exists}]}}}'
    kubectl cordon node-1 node-2; kubectl -n analytics delete $(kubectl -n analytics get pods -o name | tail -n 5)
  says: Keep the shop on the workers
- valid: |
    kubectl create priorityclass batch --value=-10
    kubectl -n analytics patch deployment reports -p 'spec: {template: {spec: {priorityClassName: batch}}}'
- valid: |
    kubectl -n analytics create quota cpu --hard=requests.cpu=3
    kubectl -n analytics rollout restart deployment reports
- wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {priorityClassName: system-cluster-critical}}}'
  says: priority of a system component
- wrong: |
    kubectl create priorityclass polite --value=1000 --preemption-policy=Never
    kubectl -n analytics scale deployment reports --replicas=0
    kubectl patch deployment web -p 'spec: {template: {spec: {priorityClassName: polite}}}'
    kubectl rollout status deployment web
    kubectl -n analytics scale deployment reports --replicas={{ workers }}
  says: takes its place
- wrong: |
    kubectl -n analytics create quota reports --hard=pods=1
    kubectl -n analytics delete pods --all
  says: CPUs idle
- valid: |
    kubectl delete priorityclass standard
    kubectl create priorityclass standard --value=-10 --preemption-policy=Never
    kubectl -n analytics rollout restart deployment reports
- valid: |
    kubectl create priorityclass top --value=2000; kubectl scale deployment web --replicas=4
    kubectl patch deployment web -p 'spec: {template: {spec: {priorityClassName: top}}}'
- wrong: |
    kubectl create priorityclass top --value=2000
    kubectl patch deployment web -p 'spec: {template: {spec: {priorityClassName: top, containers: [{name: web, resources: {requests: {memory: 1Gi}}}]}}}'
  says: request 1 CPU and nothing else, as before
- valid: |
    kubectl taint node node-1 dedicated=shop:NoSchedule
    kubectl patch deployment web -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 1}}, template: {spec: {tolerations: [{key: dedicated, value: shop}]}}}'
    kubectl -n analytics delete pods --field-selector spec.nodeName=node-1
- valid: |
    kubectl -n analytics create quota cpu --hard=requests.cpu=2; kubectl -n analytics delete pods --all
same-node:
- wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: null, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web} }, namespaceSelector: {matchLabels: {name: default} } }]} } } } }'
  says: Add a rule to the Pod template
- wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: null, topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: other}}}]}}}'
  says: Add a rule to the Pod template
- valid: |
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: null, topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, matchLabelKeys: [pod-template-hash], labelSelector: {matchLabels: {app: web}}}]}}}'
- wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: null, topologySpreadConstraints: [{maxSkew: 2, topologyKey: kubernetes.io/os, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {app: web}}}]}}}'
  says: apart for now
- valid: |
    kubectl patch deployment web -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 1}}, template: {spec: {nodeSelector: null, containers: [{name: web, ports: [{containerPort: 8080, hostPort: 8080}]}]}}}'
- wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: null, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}}}}'
    kubectl scale deployment web --replicas=0; sleep 5; kubectl scale deployment web --replicas=3
  says: next rollout would hang
- valid: |
    kubectl patch deployment web -p 'spec: {template: {metadata: {labels: {tier: shop}}, spec: {nodeSelector: null, topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {tier: shop}}}]}}}'
- valid: |
    for n in 1 2 3; do kubectl label node node-$n rack=r$n; done
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: null, topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {app: web}}}]}}}'
- valid: |
    kubectl scale deployment web --replicas=6
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: null, topologySpreadConstraints: [{maxSkew: 3, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {app: web}}}]}}}'
- wrong: |
    kubectl label nodes node-1 node-2 node-3 pool=web --overwrite
    kubectl patch deployment web -p 'spec: {template: {spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {app: web}}}]}}}'
    kubectl rollout status deployment web; kubectl label nodes -l kubernetes.io/hostname!={{ victim }} pool-
  says: all replicas on one node again
- valid: |
    kubectl cordon {{ victim }}
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: null, topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {app: web}}}]}}}'
- valid: |
    kubectl create priorityclass shop --value=1000
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: null, priorityClassName: shop, topologySpreadConstraints: [{maxSkew: 1, minDomains: 2, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {app: web}}}]}}}'
- valid: |
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: null, affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchExpressions: [{key: app, operator: In, values: [web]}]}}}]}}}}}'
- valid: |
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: null, topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}]}}}'
shutdown:
- wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, lifecycle: {preStop: {exec: {command: ["true"]}}}}]}}}'
- valid: |
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, lifecycle: {preStop: {exec: {command: [sleep, "4"]}}}}]}}}'
- valid: |
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, lifecycle: {preStop: {sleep: {seconds: 6}}}}]}}}'
    kubectl patch deployment web -p 'spec: {replicas: 4, strategy: {rollingUpdate: {maxSurge: 100%, maxUnavailable: 0}}}'
- valid: |
    kubectl patch deployment web -p 'spec: {template: {spec: {terminationGracePeriodSeconds: 10, containers: [{name: web, env: [{name: SHUTDOWN, value: never}]}]}}}'
slow-start:
- wrong: |
    kubectl patch deployment metrics -p 'spec: {template: {spec: {containers: [{name: metrics, startupProbe: null, livenessProbe: {initialDelaySeconds: 99999}}]}}}'
  says: would not be restarted within 5 minutes
- valid: |
    kubectl patch deployment metrics -p 'spec: {template: {spec: {containers: [{name: metrics, startupProbe: {periodSeconds: 30}, livenessProbe: {httpGet: null, exec: {command: [curl, -fs, "localhost:8080"]}}}]}}}'
- wrong: |
    kubectl patch deployment metrics -p 'spec: {template: {spec: {containers: [{name: metrics, startupProbe: {failureThreshold: 30}}]}}}'
    kubectl rollout status deployment metrics; kubectl patch configmap stored-data -p 'data: {loadSeconds: "1"}'
  says: stored data has shrunk
- wrong: |
    kubectl patch deployment metrics -p 'spec: {template: {spec: {containers: [{name: metrics, startupProbe: {failureThreshold: 99999}}]}}}'
  says: hangs while it starts
- wrong: |
    kubectl patch deployment metrics -p 'spec: {template: {spec: {containers: [{name: metrics, startupProbe: {failureThreshold: 30, timeoutSeconds: 86400}}]}}}'
  says: not be restarted for more than an hour
- valid: |
    kubectl patch deployment metrics -p 'spec: {template: {spec: {containers: [{name: metrics, startupProbe: null, livenessProbe: {initialDelaySeconds: 300}}]}}}'
stale-rules:
- wrong: kubectl set env deployment/web CALLS=http://{{ pods('app=api')[0].ip }}:8080
  says: another value for CALLS
- wrong: |
    kubectl -n kube-system delete pods -l k8s-app=kube-proxy
    kubectl -n kube-system delete daemonset kindnet --cascade=orphan
  says: was deleted
- valid: |
    kubectl -n kube-system rollout restart daemonset kube-proxy
- valid: |
    kubectl -n kube-system patch daemonset kube-proxy --type=json -p '[{"op": "add", "path": "/spec/template/spec/containers/0/command/-", "value": "--v=4"}]'
- wrong: |
    kubectl -n kube-system patch daemonset kube-proxy -p 'spec: {template: {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}]}]}}}}}}'
  says: kube-system/kube-proxy no longer runs on all its nodes
- wrong: |
    kubectl delete pods --all -A --wait=false
  says: were down at once
- valid: |
    kubectl delete pods -l app=web; sleep 15; kubectl -n kube-system delete pods -l k8s-app=kube-dns; sleep 15
    kubectl -n kube-system delete pods -l k8s-app=kube-proxy
stuck-drain:
- wrong: |
    kubectl create pdb second --selector=app=web --min-available=2
    kubectl patch pdb web --type=merge -p 'spec: {minAvailable: 2, maxUnavailable: null}'
    kubectl drain {{ victim }} --ignore-daemonsets --disable-eviction
  says: would get stuck
- valid: |
    kubectl patch pdb web --type=merge -p 'spec: {minAvailable: 60%, maxUnavailable: null}'
    kubectl drain {{ victim }} --ignore-daemonsets
- wrong: |
    kubectl drain {{ victim }} --ignore-daemonsets --disable-eviction
- valid: |
    kubectl delete pdb web; kubectl scale deployment web --replicas=4; kubectl create pdb shop --selector=app=web --min-available=70%; kubectl rollout status deployment web; kubectl drain {{ victim }} --ignore-daemonsets
- wrong: |
    kubectl patch pdb web --type=merge -p 'spec: {minAvailable: 2, maxUnavailable: null}'
    kubectl cordon {{ nodes().filter(n, n.name != victim)[0].name }}
    kubectl drain {{ victim }} --ignore-daemonsets
  says: other nodes must accept
- valid: |
    kubectl taint node {{ victim }} maintenance=kernel:NoSchedule; kubectl rollout restart deployment web; kubectl rollout status deployment web; kubectl patch pdb web --type=merge -p 'spec: {minAvailable: 2, maxUnavailable: null}'
- valid: |
    kubectl patch pdb web --type=merge -p 'spec: {minAvailable: 2, maxUnavailable: null}'; kubectl drain {{ victim }} --ignore-daemonsets; ssh {{ victim }} systemctl stop kubelet; sleep 60
- wrong: |
    kubectl delete pdb web
    echo '{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 2, selector: {}}}' | kubectl apply -f -
    kubectl drain {{ victim }} --ignore-daemonsets
  says: at once would leave fewer than 2 replicas
- wrong: |
    kubectl patch pdb web --type=merge -p 'spec: {minAvailable: 3, maxUnavailable: null, selector: {matchLabels: null, matchExpressions: [{key: app, operator: Exists}]}}'; kubectl create deployment pad --image=nginx:1.27; sleep 15; kubectl drain {{ victim }} --ignore-daemonsets
  says: at once would leave fewer than 2 replicas
- wrong: |
    kubectl patch pdb web --type=merge -p 'spec: {minAvailable: 3, maxUnavailable: null}'
    kubectl set resources deployment web --requests=cpu=100m
    kubectl scale deployment web --replicas=4
    kubectl rollout status deployment web
    kubectl autoscale deployment web --min=3 --max=4 --cpu=80%
    kubectl drain {{ victim }} --ignore-daemonsets
  says: would get stuck
unbound:
- wrong: |
    echo '{"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "any"}, "spec": {"storageClassName": "fast", "capacity": {"storage": "5Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/mnt/uploads", "type": "DirectoryOrCreate"}}}' | kubectl create -f -
  says: lost
- valid: |
    echo '{"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "fast"}, "provisioner": "disk.csi.orrery.dev"}' | kubectl create -f -
- wrong: |
    kubectl delete pvc uploads
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: uploads}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}' | kubectl create -f -
  says: smaller than the 5Gi
- wrong: |
    kubectl patch pv disk-1 -p 'spec: {storageClassName: fast, persistentVolumeReclaimPolicy: Delete}'
  says: take its data along
- wrong: |
    echo '{apiVersion: v1, kind: PersistentVolume, metadata: {name: photos}, spec: {storageClassName: fast, capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /tmp/photos}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}]}}}}' | kubectl apply -f -
  says: temporary storage
- valid: |
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: photos}, spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: 5120Mi}}}}' | kubectl apply -f -
    kubectl patch deployment web -p 'spec: {template: {spec: {volumes: [{name: uploads, persistentVolumeClaim: {claimName: photos}}]}}}'
    kubectl delete pvc uploads --wait=false
- wrong: |
    kubectl delete pv disk-1
    echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: disk.csi.orrery.dev}' | kubectl apply -f -
  says: PersistentVolume disk-1 was deleted
webhook:
- wrong: |
    kubectl patch validatingwebhookconfiguration image-policy -p 'webhooks: [{name: images.example.com, namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [policy]}]}}]'
    kubectl -n policy rollout undo deployment/image-policy; sleep 20
    kubectl -n kube-system rollout restart deployment coredns; kubectl rollout restart deployment web
  says: Exempt that namespace
- wrong: |
    kubectl patch validatingwebhookconfiguration image-policy -p 'webhooks: [{name: images.example.com, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}, matchConditions: [{name: people, expression: "!request.userInfo.username.startsWith(\"system:\")"}]}]'
    kubectl -n policy rollout undo deployment/image-policy; sleep 20
    kubectl -n kube-system rollout restart deployment coredns; kubectl rollout restart deployment web
  says: second container has the tag latest
- valid: |
    echo '{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: tags}, spec: {matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}, validations: [{expression: "object.spec.containers.all(c, !c.image.endsWith(\":latest\"))"}]}}' | kubectl apply -f -
    echo '{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: tags}, spec: {policyName: tags, validationActions: [Deny]}}' | kubectl apply -f -
    kubectl delete validatingwebhookconfiguration image-policy; kubectl delete namespace policy
    kubectl -n kube-system rollout restart deployment coredns; kubectl rollout restart deployment web
- valid: |
    kubectl get validatingwebhookconfiguration image-policy -o json | jq '.webhooks = [(.webhooks[0] | .namespaceSelector = {matchExpressions: [{key: "kubernetes.io/metadata.name", operator: "NotIn", values: ["kube-system", "policy"]}]}), (.webhooks[0] | .name = "system.example.com" | .failurePolicy = "Ignore" | .timeoutSeconds = 1 | .objectSelector = {matchExpressions: [{key: "k8s-app", operator: "NotIn", values: ["kube-dns"]}]} | .namespaceSelector = {matchLabels: {"kubernetes.io/metadata.name": "kube-system"}})]' | kubectl replace -f -
    kubectl -n policy rollout undo deployment/image-policy; sleep 20
    kubectl -n kube-system rollout restart deployment coredns; kubectl rollout restart deployment web
- wrong: |
    kubectl patch validatingwebhookconfiguration image-policy -p 'webhooks: [{name: images.example.com, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}}]'
    kubectl -n policy set env deployment/image-policy HANG_AFTER=3600; sleep 20
    kubectl -n kube-system rollout restart deployment coredns; kubectl rollout restart deployment web
  says: runs the faulty release and will hang again
- wrong: |
    kubectl patch validatingwebhookconfiguration image-policy -p 'webhooks: [{name: images.example.com, matchConditions: [{name: system, expression: "request.namespace == \"default\" || request.userInfo.username.endsWith(\"daemon-set-controller\")"}]}]'
    kubectl -n policy rollout undo deployment/image-policy; sleep 20
    kubectl -n kube-system rollout restart deployment coredns; kubectl rollout restart deployment web
  says: fails, Pods could not be created in kube-system
- valid: |
    kubectl patch validatingwebhookconfiguration image-policy -p 'webhooks: [{name: images.example.com, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}}]'
    kubectl -n policy set env deployment/image-policy HANG_AFTER=0; sleep 20
    kubectl -n kube-system rollout restart deployment coredns; kubectl rollout restart deployment web
- wrong: |
    kubectl patch validatingwebhookconfiguration image-policy -p 'webhooks: [{name: images.example.com, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}, matchConditions: [{name: addons, expression: "!request.userInfo.username.endsWith(\"daemon-set-controller\")"}]}]'
    kubectl -n policy rollout undo deployment/image-policy; sleep 20
    kubectl -n kube-system rollout restart deployment coredns; kubectl rollout restart deployment web
  says: second container has the tag latest
zone-loss:
- wrong: for i in 1 2; do kubectl run extra-$i --image=nginx:1.27 -l app=shop --overrides='{"spec":{"nodeName":"node-1"}}'; done
  says: Fewer than 6 replicas
- valid: kubectl cordon node-2; kubectl scale deployment web --replicas=8
- wrong: |
    kubectl delete pods -l app=shop --wait=false
- valid: |
    kubectl taint nodes -l topology.kubernetes.io/zone=zone-b lost=yes:NoExecute
- wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: {topology.kubernetes.io/zone: zone-a}}}}'
  says: the next outage could stop the whole shop
certificates:
- wrong: |
    ssh control-plane 'kubeadm certs renew apiserver; kubeadm certs renew apiserver-etcd-client; kubeadm certs renew controller-manager.conf; kubeadm certs renew scheduler.conf; for c in etcd-server etcd-peer; do kubeadm certs renew $c; done; mv /etc/kubernetes/manifests/*.yaml /root/; sleep 20; mv /root/*.yaml /etc/kubernetes/manifests/'; sleep 60; kubectl scale deployment web --replicas=4 || true
  says: still expired
- valid: |
    ssh control-plane 'kubeadm certs renew all; crictl stop $(crictl ps -q --name "etcd|kube-apiserver|kube-scheduler|kube-controller")'; sleep 70; kubectl patch deployment web -p 'spec: {replicas: 4}'
- wrong: |
    ssh control-plane 'kubeadm certs renew all; cp /etc/kubernetes/admin.conf /etc/kubernetes/scheduler.conf; cd /etc/kubernetes; mkdir /tmp/m; mv manifests/* /tmp/m; sleep 25; mv /tmp/m/* manifests/'
    scp control-plane:/etc/kubernetes/admin.conf ~/.kube/config
    until kubectl scale deployment web --replicas=4; do sleep 5; done
  says: administrator's credentials
- valid: |
    ssh control-plane 'kubeadm certs renew all; crictl stop $(crictl ps -q)'
    scp control-plane:/etc/kubernetes/admin.conf ~/.kube/config
    until kubectl scale deployment web --replicas=4; do sleep 5; done
- wrong: |
    ssh control-plane 'kubeadm certs renew all; rm /etc/kubernetes/pki/etcd/healthcheck-client.*; crictl stop $(crictl ps -q)'
    until kubectl scale deployment web --replicas=4; do sleep 5; done
  says: or missing
- wrong: |
    ssh control-plane 'kubeadm certs renew all; crictl stop $(crictl ps -q)'; until kubectl scale deployment web --replicas=6; do sleep 5; done
  says: Deployment web needs 4 replicas
- wrong: |
    ssh control-plane 'kubeadm certs renew all; crictl stop $(crictl ps -q)'
    kubectl config set-cluster $(kubectl config view -o jsonpath='{.clusters[0].name}') --insecure-skip-tls-verify=true
    until kubectl scale deployment web --replicas=4; do sleep 5; done
  says: laptop no longer verifies the API server's certificate
diverged:
- wrong: |
    ssh control-plane-1 'mv /etc/kubernetes/manifests/etcd.yaml /root; sed -i s#127.0.0.1:2379#10.0.0.11:2379# /etc/kubernetes/manifests/kube-apiserver.yaml'
- valid: |
    ssh control-plane-2 'p=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$p/ca.crt ETCDCTL_CERT=$p/server.crt ETCDCTL_KEY=$p/server.key; etcdctl member remove $(etcdctl member list | grep control-plane-1 | cut -d, -f1); etcdctl member add control-plane-1 --peer-urls https://10.0.0.10:2380'
    ssh control-plane-1 'cd /etc/kubernetes/manifests; sed -i "s|- --initial-cluster=.*|&,control-plane-2=https://10.0.0.11:2380,control-plane-3=https://10.0.0.12:2380\n    - --initial-cluster-state=existing|; s|path: /var/lib/etcd|path: /var/lib/etcd-new|" etcd.yaml; sleep 30; crictl stop $(crictl ps -q --name kube-apiserver)'
- wrong: |
    ssh control-plane-2 'p=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$p/ca.crt ETCDCTL_CERT=$p/server.crt ETCDCTL_KEY=$p/server.key; etcdctl member remove $(etcdctl member list | grep control-plane-1 | cut -d, -f1); etcdctl member add control-plane-1 --peer-urls https://10.0.0.10:2380'
    ssh control-plane-1 'cd /etc/kubernetes/manifests; sed -i "s|- --initial-cluster=.*|&,control-plane-2=https://10.0.0.11:2380,control-plane-3=https://10.0.0.12:2380\n    - --initial-cluster-state=existing|; s|path: /var/lib/etcd|path: /var/lib/etcd-new|" etcd.yaml; sed -i s/127.0.0.1:2379/10.0.0.12:2379/ kube-apiserver.yaml'
  says: Without control-plane-3
- wrong: |
    ssh control-plane-2 'p=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$p/ca.crt ETCDCTL_CERT=$p/server.crt ETCDCTL_KEY=$p/server.key; etcdctl member remove $(etcdctl member list | grep control-plane-1 | cut -d, -f1); etcdctl member add control-plane-1 --peer-urls https://10.0.0.10:2380'
    ssh control-plane-1 'cd /etc/kubernetes/manifests; sed -i "s|- --initial-cluster=.*|&,control-plane-2=https://10.0.0.11:2380,control-plane-3=https://10.0.0.12:2380\n    - --initial-cluster-state=existing|; s|path: /var/lib/etcd|path: /tmp/etcd|" etcd.yaml; sleep 30; crictl stop $(crictl ps -q --name kube-apiserver)'
  says: temporary storage
- wrong: |
    ssh control-plane-1 'cd /etc/kubernetes/manifests; mv etcd.yaml kube-apiserver.yaml /root'
    sleep 10
    ssh control-plane-2 'p=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$p/ca.crt ETCDCTL_CERT=$p/server.crt ETCDCTL_KEY=$p/server.key; etcdctl member remove $(etcdctl member list | grep control-plane-1 | cut -d, -f1); etcdctl member add control-plane-1 --peer-urls https://10.0.0.10:2380'
    ssh control-plane-1 'sed -i "s|--data-dir=.*|--data-dir=/var/lib/etcd-new|; s|- --initial-cluster=.*|&,control-plane-2=https://10.0.0.11:2380,control-plane-3=https://10.0.0.12:2380\n    - --initial-cluster-state=existing|" /root/etcd.yaml; mv /root/etcd.yaml /etc/kubernetes/manifests'
    sleep 20
    ssh control-plane-1 mv /root/kube-apiserver.yaml /etc/kubernetes/manifests
  says: temporary storage
- valid: |
    ssh control-plane-1 kubeadm reset -f
    ssh control-plane-2 'p=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$p/ca.crt ETCDCTL_CERT=$p/server.crt ETCDCTL_KEY=$p/server.key; etcdctl member remove $(etcdctl member list | grep control-plane-1 | cut -d, -f1)'
    sleep 15
    key=$(ssh control-plane-2 kubeadm init phase upload-certs --upload-certs | tail -1)
    join=$(ssh control-plane-2 kubeadm token create --print-join-command)
    ssh control-plane-1 $join --control-plane --certificate-key $key
- valid: |
    ssh control-plane-1 'cd /etc/kubernetes/manifests; mv etcd.yaml kube-apiserver.yaml /root; sleep 20; rm -r /var/lib/etcd/member'
    ssh control-plane-2 'p=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$p/ca.crt ETCDCTL_CERT=$p/server.crt ETCDCTL_KEY=$p/server.key; etcdctl member remove $(etcdctl member list | grep control-plane-1 | cut -d, -f1); etcdctl member add control-plane-1 --peer-urls https://10.0.0.10:2380'
    ssh control-plane-1 'cd /root; sed -i "s|- --initial-cluster=.*|&,control-plane-2=https://10.0.0.11:2380,control-plane-3=https://10.0.0.12:2380\n    - --initial-cluster-state=existing|" etcd.yaml; sed -i "s|--etcd-servers=.*|--etcd-servers=https://control-plane-1:2379,https://control-plane-2:2379,https://control-plane-3:2379|" kube-apiserver.yaml; mv etcd.yaml kube-apiserver.yaml /etc/kubernetes/manifests'
- valid: |
    ssh control-plane-1 'systemctl stop kubelet; crictl stop $(crictl ps -q); rm -r /var/lib/etcd/member; sed -i "s|- --initial-cluster=.*|&,control-plane-2=https://10.0.0.11:2380,control-plane-3=https://10.0.0.12:2380\n    - --initial-cluster-state=existing|" /etc/kubernetes/manifests/etcd.yaml'
    ssh control-plane-2 'p=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$p/ca.crt ETCDCTL_CERT=$p/server.crt ETCDCTL_KEY=$p/server.key; etcdctl member remove $(etcdctl member list | grep control-plane-1 | cut -d, -f1); etcdctl member add control-plane-1 --peer-urls https://10.0.0.10:2380'
    ssh control-plane-1 reboot || true
- valid: |
    ssh control-plane-1 'cd /etc/kubernetes/manifests; mv etcd.yaml kube-apiserver.yaml /root; sleep 20; rm -r /var/lib/etcd/member'
    ssh control-plane-2 'p=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$p/ca.crt ETCDCTL_CERT=$p/server.crt ETCDCTL_KEY=$p/server.key; etcdctl member remove $(etcdctl member list | grep control-plane-1 | cut -d, -f1); etcdctl member add control-plane-1 --peer-urls https://10.0.0.10:2380'
    ssh control-plane-1 'cd /root; sed -i "s|- --initial-cluster=.*|&,control-plane-2=https://10.0.0.11:2380,control-plane-3=https://10.0.0.12:2380\n    - --initial-cluster-state=existing|" etcd.yaml; sed -i "s|--etcd-servers=|--etcd-servers\n    - |" kube-apiserver.yaml; mv etcd.yaml kube-apiserver.yaml /etc/kubernetes/manifests'
all-deleted:
- valid: |
    kubectl -n platform patch configmap pipeline -p 'data: {namespaces: "blog , shop "}'
- valid: |
    echo shop > namespaces; kubectl -n platform create configmap pipeline --from-file=namespaces --dry-run=client -o yaml | kubectl apply -f -
- valid: |
    kubectl -n platform patch configmap pipeline -p 'data: {namespaces: shop}'
    echo '{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: keep}, spec: {matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [namespaces], resourceNames: [shop]}]}, validations: [{expression: "false"}]}}' | kubectl apply -f -
    echo '{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: keep}, spec: {policyName: keep, validationActions: [Deny]}}' | kubectl apply -f -
no-names:
- valid: |
    kubectl -n kube-system get deployment coredns -o yaml | sed 's/^  replicas: 0/  replicas: 3/' | kubectl replace --force -f -
- valid: |
    kubectl run dnsutils --image=registry.k8s.io/e2e-test-images/agnhost:2.39
    kubectl -n kube-system get configmap coredns -o yaml | sed 's/^\( *\)errors$/&\n\1log/' | kubectl replace -f -; kubectl -n kube-system scale deployment coredns --replicas=2
- wrong: |
    kubectl -n kube-system get configmap coredns -o yaml | sed 's/^\( *\)ready$/&\n\1rewrite name web.default.svc.cluster.local shop.default.svc.cluster.local/' | kubectl replace -f -
    kubectl -n kube-system scale deployment coredns --replicas=2
  says: cannot resolve names
terminating:
- valid: |
    for object in configmap/{{ held }} secret/session; do
      kubectl -n shop get $object -o json | jq 'del(.metadata.finalizers)' | kubectl replace -f -
    done
- valid: |
    kubectl get namespace shop -o json | jq '.spec.finalizers = []' | kubectl replace --raw /api/v1/namespaces/shop/finalize -f -; sleep 20
    kubectl -n shop patch configmap/{{ held }} secret/session --type=merge -p 'metadata: {finalizers: null}'; kubectl delete namespace shop
- wrong: |
    kubectl get namespace shop -o json | jq '.spec.finalizers = []' | kubectl replace --raw /api/v1/namespaces/shop/finalize -f -
  says: old objects stayed in etcd and have reappeared
list-storm:
- valid: kubectl delete namespace inventory --wait=false; kubectl delete pods --all -n inventory
- valid: kubectl delete clusterrole inventory
- valid: |
    kubectl patch daemonset agent -n inventory -p 'spec: {template: {spec: {nodeSelector: {trial: "yes"}}}}'
    kubectl delete pods --all -n inventory
- valid: |
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: inventory}, spec: {podSelector: {}, policyTypes: [Egress]}}' | kubectl create -f -
- wrong: kubectl scale deployment web --replicas=3
  says: with 5 replicas
