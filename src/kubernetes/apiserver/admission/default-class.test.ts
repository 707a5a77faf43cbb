import { expect, it } from "vitest"
import type { ApiObject } from "../../../core/api/meta.ts"
import { ApiWorld } from "../../../dev/testing/apiserver.ts"

it("assigns the default class to an Ingress without one, and keeps an explicit class", () => {
  const world = new ApiWorld()
  const make = (name: string, spec: object = {}, annotations: object = {}): string | undefined => {
    const { body } = world.request("POST", "/apis/networking.k8s.io/v1/namespaces/default/ingresses", {
      apiVersion: "networking.k8s.io/v1",
      kind: "Ingress",
      metadata: { name, annotations },
      spec: { defaultBackend: { service: { name: "web", port: { number: 80 } } }, ...spec },
    })
    return (body as ApiObject & { readonly spec: { readonly ingressClassName?: string } }).spec.ingressClassName
  }
  expect(make("early")).toBeUndefined()
  const annotations = { "ingressclass.kubernetes.io/is-default-class": "true" }
  for (const name of ["usual", "also", "other"])
    world.request("POST", "/apis/networking.k8s.io/v1/ingressclasses", {
      apiVersion: "networking.k8s.io/v1",
      kind: "IngressClass",
      metadata: { name, ...(name === "other" ? {} : { annotations }) },
      spec: { controller: "example.com/ingress" },
    })
  expect([
    make("open"),
    make("named", { ingressClassName: "other" }),
    make("annotated", {}, { "kubernetes.io/ingress.class": "other" }),
  ]).toEqual(["also", "other", undefined])
})
