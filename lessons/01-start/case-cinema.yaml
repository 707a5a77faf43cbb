apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: cinema}
spec:
  cluster: {profile: 7}
  manifests: [case-cinema-app.yaml]
  traffic: [{name: visits, to: "10.96.0.90:80", rps: 1}]
  timeline:
  - {name: crash, title: Visits start to fail, at: 15s, fault: {kind: NodeCrash, target: {names: [node-1]}}}
  experiment:
    duration: 100s
    rows:
    - {label: Visits, requests: visits}
    - {label: node-1, value: "happened('crash') ? 'Off' : 'On'", colors: {"On": green, "Off": red}}
    - label: Pods on node-1
      value: "['0 working', '1 working', '2 working'][happened('crash') ? 0 : readyPods().filter(p, p.node == 'node-1').size()]"
      colors: {0 working: grey, 1 working: green, 2 working: green}
    - {label: node-2, value: "node('node-2').ready == 'True' ? 'On' : 'Off'", colors: {"On": green, "Off": red}}
    - label: Pods on node-2
      value: "['0 working', '1 working', '2 working'][readyPods().filter(p, p.node == 'node-2').size()]"
      colors: {0 working: grey, 1 working: green, 2 working: green}
  goals:
  - name: together
    mode: Eventually
    expect: >-
      readyPods('app=cinema').filter(p, p.node == 'node-1').size() == 2
  - name: replaced
    expect: >-
      readyPods('app=cinema').filter(p, p.node == 'node-2').size() == 2 && traffic('visits').failed > 40
