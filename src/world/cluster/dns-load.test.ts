import { beforeAll, describe, expect, it } from "vitest"
import { Laptop } from "../../dev/testing/laptop.ts"

const system = "kubectl -n kube-system"
const pods = "-l k8s-app=kube-dns"

function withOneServer(profile = 6): Laptop {
  const laptop = new Laptop({ profile })
  laptop.exec(`${system} get cm coredns -o yaml | sed 's/^\\( *\\)errors/\\1log/' | kubectl replace -f -`)
  laptop.exec(`${system} scale deploy/coredns --replicas=1; ${system} delete pod ${pods}`)
  laptop.exec("kubectl run debian --image=nginx:1.27; kubectl run alpine --image=alpine:3.20 -- sleep 9999", 30)
  return laptop
}

/** The types of the queries that a command causes. */
function queriesOf(laptop: Laptop, line: string): string {
  const log = (): readonly string[] => laptop.exec(`${system} logs deploy/coredns`, 1).match(/\w+(?= IN )/g) ?? []
  const before = log().length
  expect(laptop.exec(line, 2)).toMatch(/\[0\]$/)
  return log().slice(before).join(" ")
}

describe("a lookup", () => {
  let laptop: Laptop
  beforeAll(() => void (laptop = withOneServer()))

  it.each([
    ["debian", "", "curl -sk https://kubernetes.default", "A AAAA A AAAA"],
    ["debian", "", "curl -4sk https://kubernetes.default", "A A"],
    ["debian", "", "getent hosts kubernetes.default", "A AAAA A AAAA"],
    ["debian", "no-aaaa", "curl -sk https://kubernetes", "A"],
    ["debian", "no-aaaa", "getent hosts kubernetes", "A"],
    ["debian", "single-request", "curl -sk https://kubernetes.default", "A AAAA A AAAA"],
    ["debian", "single-request-reopen", "getent hosts kubernetes.default", "A AAAA A AAAA"],
    ["alpine", "no-aaaa", "nc -z kubernetes 443", "A AAAA"],
    ["alpine", "", "nslookup kubernetes", "A AAAA"],
    ["alpine", "", "nslookup -type=a kubernetes", "A"],
    ["alpine", "", "nslookup 10.96.0.1", "PTR"],
  ])("on %s with the option %j: %s", (pod, option, command, expected) => {
    const configure = `sed -i "s/ndots:5.*/ndots:5 ${option}/" /etc/resolv.conf`
    expect(queriesOf(laptop, `kubectl exec ${pod} -- sh -c '${configure} && ${command}'`)).toBe(expected)
  })

  it("by BIND's tools asks for AAAA last, or not at all", () => {
    expect(queriesOf(laptop, "nslookup kubernetes.default")).toBe("A A AAAA")
    expect(queriesOf(laptop, "dig +search kubernetes.default")).toBe("A A")
  })

  it("asks only for A in an earlier profile @slow", () => {
    expect(queriesOf(withOneServer(5), "curl -s example.com; nslookup kubernetes")).toBe("A A A A A")
  })
})

describe("CoreDNS @slow", () => {
  /** Each lookup stands for 200 queries, and there are up to 20 lookups a second. */
  function underLoad(resources: string): Laptop {
    const laptop = withOneServer()
    laptop.exec(`${system} set env deploy/coredns ORRERY_QUERY_WEIGHT=100`, 1)
    laptop.exec(`${system} set resources deploy/coredns --requests=${resources} --limits=${resources}`, 30)
    laptop.exec("kubectl run load --image=alpine:3.20 -- sh -c 'while :; do nslookup kubernetes; sleep 0.05; done'", 45)
    return laptop
  }
  const top = (laptop: Laptop): string => laptop.exec(`${system} top pod ${pods} --no-headers`, 1)
  const lastSeconds = (laptop: Laptop): number =>
    Number(/([\d.]+)s\n/.exec(laptop.exec(`${system} logs deploy/coredns --tail=1`, 1))?.[1])

  it("is slow at its CPU limit, and recovers when the load ends", () => {
    const laptop = underLoad("cpu=50m")
    expect(top(laptop)).toMatch(/ (4[89]|5[0-4])m +3\dMi/)
    expect(lastSeconds(laptop)).toBeGreaterThan(0.1)
    laptop.exec("kubectl delete pod load --now", 60)
    expect(top(laptop)).toMatch(/ [1-3]m +14Mi/)
    laptop.exec("dig +search kubernetes", 1)
    expect(lastSeconds(laptop)).toBeLessThan(0.02)
  })

  it("is killed at its memory limit", () => {
    expect(underLoad("memory=50Mi").exec(`${system} describe pod ${pods}`)).toContain("OOMKilled")
  })
})
