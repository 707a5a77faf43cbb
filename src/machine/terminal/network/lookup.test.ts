import { expect, test } from "vitest"
import type { KernelRequest } from "../../../core/sim/flows.ts"
import type { Effect } from "../effects.ts"
import { resolve, type NetworkEffect } from "./effects.ts"

const resolvConf = "nameserver 10.96.0.10\nsearch svc.local local\noptions ndots:1\n"

const glibc = { hasMusl: false, usesLibc: true }
const musl = { hasMusl: true, usesLibc: true }

/** The names that a lookup asks for, when only `web.default.svc.local` exists. */
function namesAsked(host: string, { hasMusl, usesLibc }: typeof glibc) {
  const names: string[] = []
  function resultOf(effect: Effect | NetworkEffect | KernelRequest) {
    if (effect.type === "file") return resolvConf
    if (effect.type === "has musl") return hasMusl
    if (effect.type === "now") return 0
    if (effect.type !== "question") return false
    names.push(effect.name)
    const addresses = effect.name === "web.default.svc.local" ? ["10.96.0.5"] : []
    return { id: 0, name: effect.name, code: addresses.length > 0 ? "NOERROR" : "NXDOMAIN", ttl: 30, addresses }
  }
  const lookup = resolve(host, { usesLibc })
  for (let step = lookup.next(); !step.done; step = lookup.next(resultOf(step.value)));
  return names
}

test("glibc tries the search domains after a name with enough dots, and stops at the first that exists", () => {
  expect(namesAsked("web.default", glibc)).toEqual(["web.default", "web.default.svc.local"])
})

test("musl tries the search domains only for a name with too few dots", () => {
  expect(namesAsked("web.default", musl)).toEqual(["web.default"])
  expect(namesAsked("web", musl)).toEqual(["web.svc.local", "web.local", "web"])
})

test("a program with its own resolver is not affected by the image's C library", () => {
  expect(namesAsked("web.default", { ...musl, usesLibc: false })).toEqual(namesAsked("web.default", glibc))
})
