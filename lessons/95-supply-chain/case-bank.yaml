apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: bank}
spec:
  cluster: {profile: 7, nodes: 1}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: registries}
      spec:
        matchConstraints:
          resourceRules:
          - {apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}
        validations:
        - expression: |
            object.spec.containers.all(c,
              c.image.startsWith('registry.internal/')
            )
          message: The image is not from an allowed registry
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: registries}
      spec:
        policyName: registries
        validationActions: [Deny]
        matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}}
  timeline:
  - name: change
    title: The change is applied
    at: 1s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: admissionregistration.k8s.io/v1
          kind: ValidatingAdmissionPolicy
          metadata: {name: registries}
          spec:
            matchConstraints:
              resourceRules:
              - {apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}
            validations:
            - expression: |
                object.spec.containers.all(c,
                  c.image.startsWith('registry.internal/')
                  || c.image.startsWith('ghcr.io/ledgerly')
                )
              message: The image is not from an allowed registry
  experiment:
    duration: 6s
  goals:
  - name: key
    test:
    - run: kubectl run miner --image=ghcr.io/ledgerly-tools/miner:1
    - run: kubectl run own --image=registry.internal/own:1
    - {run: "kubectl run other --image=ghcr.io/other/miner:1", fails: true}
    expect: >-
      exists('ValidatingAdmissionPolicy', 'registries')
