apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: silent-node
spec:
  params:
    victim: {value: node-2}
  timeline:
  # The delay leaves time to change the Deployment after a rewind.
  - name: silence
    title: The machine freezes
    when: "since('before') > duration('60s')"
    fault: {kind: KernelHang, target: {names: ["{{ victim }}"]}}
  - name: kubelet-stops
    when: "since('incident') > duration('1s')"
    do: {run: {node: node-1, line: systemctl stop kubelet}}
    reveal: Never
