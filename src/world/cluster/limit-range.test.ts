import { expect, it } from "vitest"
import { Laptop } from "../../dev/testing/laptop.ts"

// https://kubernetes.io/docs/concepts/policy/limit-range/
const range = {
  apiVersion: "v1",
  kind: "LimitRange",
  metadata: { name: "cpu-resource-constraint" },
  spec: {
    limits: [
      {
        type: "Container",
        default: { cpu: "500m" },
        defaultRequest: { cpu: "500m" },
        max: { cpu: "1" },
        min: { cpu: "100m" },
      },
    ],
  },
}
const podOf = (name: string, resources: object): object => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name },
  spec: { containers: [{ name: "demo", image: "registry.k8s.io/pause:3.8", resources }] },
})

it("a LimitRange applies default resources to Pods, and a Deployment reports when its Pods exceed the maximum @medium", () => {
  const laptop = new Laptop({ nodes: 1 })
  const apply = (object: object): string => laptop.exec("kubectl apply -f -", 5, JSON.stringify(object))
  expect(apply(range)).toBe("limitrange/cpu-resource-constraint created\n[0]")
  expect(apply(podOf("conflict", { requests: { cpu: "700m" } }))).toContain(
    'Invalid value: "700m": must be less than or equal to cpu limit of 500m',
  )
  expect(apply(podOf("usual", {}))).toContain("pod/usual created")
  expect(laptop.exec("kubectl describe pod usual")).toContain(
    "LimitRanger plugin set: cpu request for container demo; cpu limit for container demo",
  )
  laptop.exec("kubectl create deployment large --image=nginx")
  laptop.exec("kubectl set resources deployment large --limits=cpu=2", 10)
  expect(laptop.exec("kubectl get events")).toMatch(
    /Error creating: pods "large-\w+-\w{5}" is forbidden: maximum cpu usage per Container is 1, but limit is 2/,
  )
})
