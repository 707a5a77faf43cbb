import { expect, it } from "vitest"
import { Laptop } from "../../dev/testing/laptop.ts"

const replicas = (laptop: Laptop, name: string): number =>
  Number(laptop.exec(`kubectl get deploy ${name} -o jsonpath='{.spec.replicas}'`, 1).replace("[0]", ""))

it("scales up as the load grows, and scales down five minutes after it ends @slow", () => {
  const laptop = new Laptop({ nodes: 2 })
  laptop.exec("kubectl apply -f autoscaling.yaml", 90)
  expect(replicas(laptop, "busy")).toBe(2)
  laptop.exec("kubectl scale deploy users --replicas=4", 90)
  const many = replicas(laptop, "busy")
  expect(many).toBeGreaterThan(5)
  expect(laptop.exec("kubectl get hpa busy")).toMatch(/busy +Deployment\/busy +cpu: [34]\d%\/50% +1 +8 /)
  expect(laptop.exec("kubectl describe hpa busy")).toContain(
    "New size: 2; reason: cpu resource utilization (percentage of request) above target",
  )
  laptop.exec("kubectl scale deploy users --replicas=0", 240)
  expect(replicas(laptop, "busy")).toBe(many)
  laptop.run(180)
  expect(replicas(laptop, "busy")).toBe(1)
  expect(laptop.exec("kubectl describe hpa busy")).toMatch(/ScalingLimited +True +TooFewReplicas /)
})

const scaled = ["ReplicaSet", "StatefulSet", "ReplicationController"].map((kind) => {
  const name = kind.toLowerCase()
  const [apiVersion, selector] =
    kind === "ReplicationController" ? ["v1", { app: name }] : ["apps/v1", { matchLabels: { app: name } }]
  const template = { metadata: { labels: { app: name } }, spec: { containers: [{ name: "web", image: "nginx:1.27" }] } }
  return [
    { apiVersion, kind, metadata: { name }, spec: { selector, template } },
    {
      apiVersion: "autoscaling/v2",
      kind: "HorizontalPodAutoscaler",
      metadata: { name },
      spec: { scaleTargetRef: { apiVersion, kind, name }, minReplicas: 2, maxReplicas: 3 },
    },
  ]
})

it("scales every built-in kind that has a scale subresource @medium", () => {
  const laptop = new Laptop()
  laptop.exec(
    "kubectl apply -f -",
    40,
    scaled
      .flat()
      .map((object) => JSON.stringify(object))
      .join("\n---\n"),
  )
  expect(laptop.exec("kubectl get rs,sts,rc -o jsonpath='{.items[*].spec.replicas}'")).toBe("2 2 2[0]")
})

it("scales a custom resource whose CRD defines the scale subresource @medium", () => {
  const laptop = new Laptop()
  const integer = { type: "integer" }
  const schema = {
    type: "object",
    properties: {
      spec: { type: "object", properties: { size: integer } },
      status: { type: "object", properties: { size: integer, selector: { type: "string" } } },
    },
  }
  const version = {
    name: "v1",
    served: true,
    storage: true,
    schema: { openAPIV3Schema: schema },
    subresources: {
      scale: {
        specReplicasPath: ".spec.size",
        statusReplicasPath: ".status.size",
        labelSelectorPath: ".status.selector",
      },
    },
  }
  const definition = {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: "farms.example.com" },
    spec: { group: "example.com", scope: "Namespaced", names: { plural: "farms", kind: "Farm" }, versions: [version] },
  }
  laptop.exec("kubectl apply -f -", 5, JSON.stringify(definition))
  const farm = { apiVersion: "example.com/v1", kind: "Farm", metadata: { name: "farm" }, spec: { size: 9 } }
  const autoscaler = {
    apiVersion: "autoscaling/v2",
    kind: "HorizontalPodAutoscaler",
    metadata: { name: "farm" },
    spec: { scaleTargetRef: { apiVersion: "example.com/v1", kind: "Farm", name: "farm" }, maxReplicas: 3 },
  }
  laptop.exec("kubectl apply -f -", 20, [farm, autoscaler].map((object) => JSON.stringify(object)).join("\n---\n"))
  expect(laptop.exec("kubectl get farm farm -o jsonpath='{.spec.size}'")).toBe("3[0]")
})

it("reports unavailable metrics, a missing target and overlapping autoscalers", () => {
  const laptop = new Laptop()
  laptop.exec("kubectl create deploy web --image=nginx:1.27")
  const autoscaler = (name: string, target: string, metric: object): string =>
    JSON.stringify({
      apiVersion: "autoscaling/v2",
      kind: "HorizontalPodAutoscaler",
      metadata: { name },
      spec: {
        scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: target },
        maxReplicas: 3,
        metrics: [metric],
      },
    })
  const external = { type: "External", external: { metric: { name: "queue" }, target: { type: "Value", value: "5" } } }
  const pods = { type: "Pods", pods: { metric: { name: "hits" }, target: { type: "AverageValue", averageValue: "5" } } }
  laptop.exec(
    "kubectl apply -f -",
    20,
    [autoscaler("external", "web", external), autoscaler("pods", "web", pods), autoscaler("lost", "nobody", pods)].join(
      "\n---\n",
    ),
  )
  const conditionMessage = (name: string): string =>
    laptop.exec(`kubectl get hpa ${name} -o jsonpath='{.status.conditions[-1].message}'`)
  expect(conditionMessage("external")).toBe(
    "the HPA was unable to compute the replica count: unable to get external metric default/queue/nil: unable to fetch metrics from external metrics API: the server could not find the requested resource (get queue.external.metrics.k8s.io)[0]",
  )
  expect(conditionMessage("lost")).toBe(
    'the HPA controller was unable to get the target\'s current scale: deployments.apps "nobody" not found[0]',
  )
  expect(laptop.exec("kubectl describe hpa pods")).toContain(
    "pods by selector app=web are controlled by multiple HPAs: [default/external default/pods]",
  )
})

it("kubectl top shows the usage of nodes, Pods and containers once metrics are available @medium", () => {
  const laptop = new Laptop()
  expect(laptop.exec("kubectl top pods")).toBe("No resources found in default namespace.\n[0]")
  laptop.exec("kubectl run web --image=nginx:1.27")
  expect(laptop.exec("kubectl top pods")).toBe("error: metrics not available yet\n[1]")
  laptop.run(30)
  expect(
    laptop.transcript(`
    kubectl top pods
    kubectl top pod web --containers
    kubectl top pods -n kube-system -l component --sort-by=memory --sum
    kubectl top nodes
    kubectl top node node-1 --no-headers
    kubectl top pod nobody
    kubectl top pod a b
    kubectl top pod web -l app
    kubectl top node --sort-by=age
    kubectl get pods.metrics.k8s.io
  `),
  ).toMatchInlineSnapshot(`
    "$ kubectl top pods
    NAME   CPU(cores)   MEMORY(bytes)   
    web    0m           4Mi             
    [0]
    $ kubectl top pod web --containers
    POD   NAME   CPU(cores)   MEMORY(bytes)   
    web   web    0m           4Mi             
    [0]
    $ kubectl top pods -n kube-system -l component --sort-by=memory --sum
    NAME                                     CPU(cores)   MEMORY(bytes)   
    kube-apiserver-control-plane             48m          250Mi           
    kube-controller-manager-control-plane    15m          50Mi            
    etcd-control-plane                       20m          45Mi            
    kube-scheduler-control-plane             3m           25Mi            
    cloud-controller-manager-control-plane   2m           20Mi            
                                             ________     ________        
                                             88m          390Mi           
    [0]
    $ kubectl top nodes
    NAME            CPU(cores)   CPU(%)   MEMORY(bytes)   MEMORY(%)   
    control-plane   127m         3%       667Mi           8%          
    node-1          39m          0%       273Mi           3%          
    [0]
    $ kubectl top node node-1 --no-headers
    node-1   39m   0%    273Mi   3%    
    [0]
    $ kubectl top pod nobody
    Error from server (NotFound): pods "nobody" not found
    [1]
    $ kubectl top pod a b
    error: pod [NAME | -l label]
    See 'kubectl top pod -h' for help and examples
    [1]
    $ kubectl top pod web -l app
    error: only one of NAME or selector can be provided
    [1]
    $ kubectl top node --sort-by=age
    error: --sort-by accepts only cpu or memory
    [1]
    $ kubectl get pods.metrics.k8s.io
    NAME   CPU   MEMORY   WINDOW
    web    0     4Mi      15s
    [0]"
  `)
})

it("scales on the memory that pending requests use @medium", () => {
  const laptop = new Laptop()
  const env = [{ name: "LATENCY_MS", value: "4000" }]
  const spec = {
    selector: { matchLabels: { app: "slow" } },
    template: {
      metadata: { labels: { app: "slow" } },
      spec: { containers: [{ name: "server", image: "orrery.dev/server", env, ports: [{ containerPort: 8080 }] }] },
    },
  }
  laptop.exec(
    "kubectl apply -f -",
    5,
    JSON.stringify({ apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "slow" }, spec }),
  )
  laptop.exec("kubectl expose deploy slow --port=8080; kubectl autoscale deploy slow --memory=20Mi --max=4", 5)
  laptop.exec(
    `kubectl run users --image=busybox:1.36 -- sh -c 'while sleep 0.1; do wget -q -O /dev/null http://slow:8080 & done'`,
    45,
  )
  expect(laptop.exec("kubectl get hpa slow")).toMatch(/ memory: \d+(Mi|Ki)?\/20Mi +1 +4 +[234] /)
})
