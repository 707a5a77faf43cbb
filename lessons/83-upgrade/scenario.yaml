apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: upgrade
spec:
  timeline:
  - name: manifest
    at: 0s
    reveal: Never
    do:
      run: |-
        cat > budget.yaml <<EOF
        apiVersion: policy/v1beta1
        kind: PodDisruptionBudget
        metadata:
          name: web
        spec:
          minAvailable: 1
          selector:
            matchLabels: {app: web}
        EOF
  - name: users
    when: "since('planned') > duration('0s')"
    do: {traffic: {name: users, to: svc/web, rps: 1}}
  - name: quiet
    when: "since('applied') > duration('0s')"
    do: {traffic: {name: users, rps: 0}}
  - name: control-plane-drained
    when: >-
      node('control-plane').unschedulable && !pods('k8s-app=kube-dns', 'kube-system').exists(p, p.node == 'control-plane' && !p.terminating)
      && get('Node', 'control-plane').status.nodeInfo.kubeletVersion.startsWith('v1.35')
    do: {say: control-plane is drained.}
  - name: worker-drained
    when: >-
      node('node-1').unschedulable && !pods('app=web').exists(p, p.node == 'node-1' && !p.terminating)
      && get('Node', 'node-1').status.nodeInfo.kubeletVersion.startsWith('v1.35')
    do: {say: node-1 is drained.}
  - name: control-plane-upgraded
    when: node('control-plane').unschedulable && get('Node', 'control-plane').status.nodeInfo.kubeletVersion.startsWith('v1.36')
    reveal: Never
    do: {say: The new kubelet of control-plane has reported.}
  - name: control-plane-uncordoned
    when: happened('control-plane-drained') && !node('control-plane').unschedulable
    reveal: Never
    do: {say: control-plane is uncordoned.}
  - name: worker-upgraded
    when: node('node-1').unschedulable && get('Node', 'node-1').status.nodeInfo.kubeletVersion.startsWith('v1.36')
    reveal: Never
    do: {say: The new kubelet of node-1 has reported.}
  - name: worker-uncordoned
    when: happened('worker-drained') && !node('node-1').unschedulable
    reveal: Never
    do: {say: node-1 is uncordoned.}
