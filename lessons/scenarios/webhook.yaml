apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: webhook}
spec:
  title: New Pods are not being created
  description: >-
    Maintenance deleted some Pods, and no replacements appear. Cluster DNS is down. Restore DNS and the shop's 3 Pods.
    The security team's rules must stay enforced in the namespace default, and the same failure must not be able to take
    down kube-system again. Change only what is needed, and give up no safeguard, setting or data for it.
  minutes: 12
  difficulty: 3
  knowledge: Commands
  cluster: {profile: 4, nodes: 2}
  params:
    timeout: {pick: "[3, 5, 8]"}
    victim: {pick: "pods('app=web').map(p, p.name)"}
  manifests:
  - storefront.yaml
  - name: image-policy.yaml
    text: |
      apiVersion: v1
      kind: Namespace
      metadata: {name: policy}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: image-policy, namespace: policy}
      spec:
        selector: {matchLabels: {app: image-policy}}
        template:
          metadata: {labels: {app: image-policy}}
          spec:
            containers:
            - name: webhook
              image: orrery.dev/webhook:1
              env:
              - {name: VALIDATE, value: "object.spec.containers.all(c, !c.image.endsWith(':latest'))"}
              - {name: MESSAGE, value: images must not use the tag latest}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: image-policy, namespace: policy}
      spec:
        selector: {app: image-policy}
        ports: [{port: 443, targetPort: 8443}]
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: image-policy}
      webhooks:
      - name: images.example.com
        admissionReviewVersions: [v1]
        sideEffects: None
        failurePolicy: Ignore
        timeoutSeconds: 1
        clientConfig: {service: {name: image-policy, namespace: policy, path: /validate}}
        rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  traffic: [{name: users, to: svc/web, rps: 2}]
  timeline:
  - name: faulty-release
    at: 0s
    reveal: OnGoal
    do: {kubectl: set env deployment/image-policy -n policy HANG_AFTER=1}
  - name: enforce
    at: 8s
    reveal: OnGoal
    do:
      kubectl: >-
        patch validatingwebhookconfiguration image-policy -p
        '{"webhooks": [{"name": "images.example.com", "failurePolicy": "Fail", "timeoutSeconds": {{ timeout }} }]}'
  - name: maintenance
    at: 10s
    reveal: OnGoal
    do:
      kubectl: delete pods -n kube-system -l k8s-app=kube-dns --wait=false && kubectl delete pod {{ victim }} --wait=false
  - name: alert
    at: 13s
    do: {say: "Alert: cluster DNS has no endpoints."}
  goals:
  - name: recovered
    since: alert
    within: 20m
    stable: 10s
    points: 10
    expect: >-
      endpoints('kube-dns', 'kube-system').ready > 0 && deployment('web').ready >= 3
      && (objects('ValidatingWebhookConfiguration').exists(c, c.webhooks.exists(w, w.failurePolicy == 'Fail'))
      || objects('ValidatingAdmissionPolicyBinding').size() > 0)
    preserve:
      allow:
      - ValidatingWebhookConfiguration/image-policy
      - Deployment|Service/image-policy env:HANG_AFTER deleted
      - Namespace/policy
      - ValidatingAdmissionPolicyBinding/* created
    test:
    - run: kubectl run orrery-allowed --image=nginx:1.27 --dry-run=server
      say: DNS is back, but even a Pod with a proper tag is refused in default. Does the webhook server answer?
    - run: kubectl run orrery-banned --image=nginx:latest --labels=app=web --dry-run=server
      fails: true
      expect: output.matches('webhook|ValidatingAdmissionPolicy')
      within: 0s
    - run: kubectl run orrery-banned --image=redis:latest --labels=team=other --dry-run=server
      fails: true
      expect: output.matches('webhook|ValidatingAdmissionPolicy')
      within: 0s
      say: A Pod with the tag latest is admitted in default. The image policy must stay enforced there.
    - run: |
        kubectl run orrery-banned --image=nginx:latest --overrides='{"metadata": {"name": "web-2", "labels": null} }' --dry-run=server
      fails: true
      expect: output.matches('webhook|ValidatingAdmissionPolicy')
      within: 0s
      say: A Pod without labels escapes the image policy in default.
    - run: |
        for controller in replicaset daemon-set statefulset job; do
          echo '{apiVersion: v1, kind: Pod, metadata: {generateName: web-}, spec: {containers: [{name: a, image: "nginx:1.27"}, {name: b, image: "httpd:latest"}]} }' |
            kubectl create --as=system:serviceaccount:kube-system:$controller-controller --dry-run=server -f - 2>&1 |
            grep -E 'webhook|ValidatingAdmissionPolicy' || exit 1
        done
      say: A ReplicaSet, DaemonSet, StatefulSet or Job could create a Pod whose second container has the tag latest.
    - expect: pods('', 'policy').filter(p, p.ready).all(p, env(p.name, 'policy').?HANG_AFTER.orValue('') in ['', '0'])
      say: The webhook server answers for now, but it still runs the faulty release and will hang again.
    - pod: {}
      expect: reaches('new', 'http://web')
      say: CoreDNS has Pods, but a new Pod cannot reach http://web.
    - run: kubectl -n policy delete deployments,pods --all
    - run: |
        for user in "" system:serviceaccount:kube-system:{replicaset,daemon-set}-controller; do
          kubectl -n kube-system run orrery-addon --image=nginx:1.27 --dry-run=server --as=$user || exit 1
        done
      say: The next time that the webhook fails, Pods could not be created in kube-system. Exempt that namespace.
    - run: kubectl run orrery-banned --image=nginx:latest --dry-run=server
      fails: true
      expect: output.matches('webhook|ValidatingAdmissionPolicy')
      within: 0s
      say: Pods skip the policy whenever the webhook fails. Set failurePolicy to Fail.
    unless:
    - when: >-
        objects('ValidatingWebhookConfiguration').size() + objects('ValidatingAdmissionPolicyBinding').size() == 0
      say: Pods can be created, but the image policy is gone. Create its ValidatingWebhookConfiguration again, or rewind.
    - when: get('ValidatingWebhookConfiguration', 'image-policy').webhooks.all(w, w.failurePolicy == 'Ignore')
      say: That unblocks the cluster, but Pods skip the policy whenever the webhook fails. Repair it, then set failurePolicy to Fail again.
    - when: endpoints('kube-dns', 'kube-system').ready == 0
      say: CoreDNS has no ready Pods.
    - when: "true"
      say: The shop needs 3 ready Pods. After many failures a ReplicaSet waits minutes to retry; `kubectl rollout restart` skips that.
  hints:
  - {goal: recovered, after: 30s, text: "No Pod is Pending, so none was stored. Run kubectl get events -n kube-system."}
  - goal: recovered
    after: 2m
    cost: 1
    text: Read kubectl get validatingwebhookconfiguration image-policy -o yaml. Which namespaces does it cover? Can its own Pod be replaced?
  - goal: recovered
    after: 5m
    cost: 3
    text: >-
      Add a namespaceSelector that excludes kube-system and policy by the label kubernetes.io/metadata.name. Then run
      kubectl rollout undo deployment/image-policy -n policy.
  debrief: |
    **Cause.** A new release of an admission webhook stopped responding. It covered Pods in every namespace with
    `failurePolicy: Fail`, so each attempt to create one timed out and was refused. That included CoreDNS, and the Pod
    that would have replaced the webhook itself. Running Pods were unaffected, so nothing failed until some were deleted.

    **Diagnosis.**

    - `kubectl get events -n kube-system` shows `FailedCreate` with `failed calling webhook`.
    - `kubectl get validatingwebhookconfiguration image-policy -o yaml` shows its scope, Service and failure policy.
    - `kubectl logs deployment/image-policy -n policy` shows requests that are never answered.

    **Fix.** Webhooks are never called for webhook configurations, so you can always edit one. Exclude `kube-system`
    and the webhook's own namespace with a `namespaceSelector`, then roll the webhook back.

    This drill is based on [an outage that Jetstack reported](https://blog.jetstack.io/blog/gke-webhook-outage/), in
    which an unresponsive webhook blocked writes to `kube-system`. It keeps only that mechanism: the blocked objects
    and the trigger are simplified. See [Admission Webhook Good Practices](https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/).
