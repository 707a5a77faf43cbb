import { expect, test } from "vitest"
import { lookUp } from "./chain.ts"
import { readCorefile } from "./corefile.ts"
import { readZoneFile, reloadedZone } from "./zone-file.ts"

const block = (...lines: readonly string[]): string => `.:53 {\n${lines.join("\n")}\n}\n`
const files: Readonly<Record<string, string>> = {
  "/etc/coredns/custom/a.server": "corp {\nimport common\nfile /db.corp\n}",
  "/etc/coredns/typo": "errors\nkubernets",
  "/etc/coredns/cycle": "import cycle",
  "/db.corp": `$TTL 1m
@ IN SOA ns admin ( 1 ; serial
  7200 3600 1209600 3600 )
db 30 IN A 10.1.1.1
   IN A 10.1.1.2
www CNAME db
*.apps A 10.1.1.3`,
}
const read = (text: string) => readCorefile(text, { read: (path) => files[path], list: () => ["a.server"] })

test.each([
  [block("errors", "kubernets"), "/etc/coredns/Corefile:3 - Error during parsing: Unknown directive 'kubernets'"],
  [".:53 {\nerrors\n", "/etc/coredns/Corefile:2 - Syntax error: Unexpected token 'errors', expecting '}'"],
  [".:53 {\ncache {\n", "/etc/coredns/Corefile:2 - Error during parsing: Unexpected EOF"],
  [block("forward . dns.corp"), 'plugin/forward: not an IP address or file: "dns.corp"'],
  [block("hosts", "hosts"), "plugin/hosts: this plugin can only be used once per Server Block"],
  [block("kubernetes {", "tll 5", "}"), expect.stringMatching(/^plugin\/kubernetes: .*:3 .*unknown property 'tll'/)],
  [block("template IN X"), expect.stringMatching(/^plugin\/template: .*:2 .*invalid RR class X/)],
  [block("import typo"), "/etc/coredns/typo:2 - Error during parsing: Unknown directive 'kubernets'"],
  ["import none", "/etc/coredns/Corefile:1 - Error during parsing: File to import not found: none"],
  ["import cycle", expect.stringContaining("look for a cycle")],
  [block("file /etc/coredns/typo"), expect.stringMatching(/^plugin\/file: .*not valid/)],
  [block() + block(), "cannot serve dns://.:53 - it is already defined"],
  [block("health {", "lameduck soon", "}"), "plugin/health: unable to parse lameduck duration value: 'soon'"],
])("%j is refused", (text, error) => expect(read(text)).toEqual({ ok: false, error }))

test("plugins and options without effect are listed", () => {
  expect(
    read(block("autopath @kubernetes", "health {", "lameduck 5s", "}", "forward . 1.1.1.1 {", "max_fails 3", "}")),
  ).toMatchObject({
    value: { notSimulated: ["autopath", "forward max_fails"], lameduckMicros: 5_000_000 },
  })
})

test.each([
  ["db.old", ["fallthrough"], { answer: { addresses: ["10.1.1.1"] } }],
  ["other.old", ["fallthrough"], { type: "forward", name: "other.corp" }],
  ["other.old", [], { answer: { code: "SERVFAIL" } }],
])("the plugins run in their built-in order for %s with %j", (name, options, step) => {
  const rewrite = String.raw`rewrite name regex (.*)\.old {1}.corp answer auto`
  const corefile = read(block("forward . 1.1.1.1", "hosts {", "10.1.1.1 db.corp", ...options, "}", rewrite))
  const server = corefile.ok ? corefile.value.servers[0] : undefined
  expect(server && lookUp(server, { id: 1, name, type: "A" }, () => undefined)).toMatchObject(step)
})

test.each([
  ["ip-10-1-2-3.corp", "A", [], { answer: { addresses: ["10.1.2.3"], ttl: 60 } }],
  ["ip-10-1-2-300.corp", "A", [], { answer: { code: "SERVFAIL" }, error: 'dns: bad A A: "10.1.2.300"' }],
  ["www.corp", "A", [], { answer: { code: "SERVFAIL" } }],
  ["www.corp", "A", ["fallthrough"], { answer: { leads: ["web.default.svc.cluster.local"], ttl: 3_600 } }],
  ["www.corp", "AAAA", [], { answer: { code: "NXDOMAIN" } }],
  ["example.com", "A", [], { type: "forward" }],
] as const)("templates answer %s %s with %j", (name, type, options, step) => {
  const corefile = read(
    block(
      "forward . 1.1.1.1",
      "template IN A corp {",
      "match ^ip-10-(?P<b>[0-9]+)-([0-9]+)-([0-9]+)[.]corp[.]$",
      'answer "{{ .Name }} 60 IN A 10.{{ .Group.b }}.{{ index .Match 2 }}.{{ index .Match 3 }}"',
      ...options,
      "}",
      "template IN A corp {",
      'answer "{{ .Name }} CNAME web.default.svc.cluster.local."',
      "}",
      "template ANY AAAA {",
      "rcode NXDOMAIN",
      "}",
    ),
  )
  const server = corefile.ok ? corefile.value.servers[0] : undefined
  expect(server && lookUp(server, { id: 1, name, type }, () => undefined)).toMatchObject(step)
})

test.each([
  ["db.corp", { addresses: ["10.1.1.1", "10.1.1.2"], ttl: 30 }],
  ["www.corp", { leads: ["db.corp"], addresses: ["10.1.1.1", "10.1.1.2"] }],
  ["a.b.apps.corp", { addresses: ["10.1.1.3"], ttl: 60 }],
  ["apps.corp", { code: "NOERROR", addresses: [] }],
  ["other.corp", { code: "NXDOMAIN" }],
])("an imported server block answers %s from a zone file", (name, answer) => {
  const corefile = read("(common) {\nerrors\n}\nimport custom/*.server")
  const server = corefile.ok ? corefile.value.servers[0] : undefined
  expect(server?.errors).toBe(true)
  expect(server && lookUp(server, { id: 1, name, type: "A" }, () => undefined)).toMatchObject({ answer })
})

const zoneText = (serial: number, ...lines: readonly string[]): string =>
  [`@ 1h30m SOA ns admin ${serial} 2h 1h 2w 1h`, ...lines].join("\n")

test("a record without a TTL has that of $TTL, or else of the previous record", () => {
  const { records } = readZoneFile("corp", "/db", zoneText(1, "a A 10.1.1.1", "$ttl 5", "b A 10.1.1.2"))
  expect(records?.map(({ ttl }) => ttl)).toEqual([5_400, 5_400, 5])
})

test.each([
  ["a A 10.1.1.1 10.1.1.2", "[ERROR] plugin/file: Parsing zone", 1],
  ["_a._tcp SRV 80 db", "this entry is not valid", 1],
  ["$TTL soon", "this entry is not valid", 1],
  ["team NS ns.team", "not simulated: delegation", 2],
  ["a AAAA fd00::1", "not simulated: AAAA records", 2],
])("reloading a zone with %j logs %j", (line, message, count) => {
  const log: string[] = []
  const zone = reloadedZone(readZoneFile("corp", "/db", zoneText(1)), zoneText(2, line), (each) => log.push(each))
  expect(log.at(-1)).toContain(message)
  expect(zone.records).toHaveLength(count)
})
