import { beforeEach, describe, expect, test } from "vitest"
import { actorId, type HostId } from "../../core/sim/types.ts"
import { FakeCloud } from "../../dev/testing/fake-cloud.ts"
import { storageLatency, type StorageRequest } from "../../machine/net/storage-network.ts"
import { storageServer } from "./storage-server.ts"

const gibibyte = 2 ** 30
let cloud: FakeCloud
let server: ReturnType<typeof storageServer.start>

const create = (name: string, sizeBytes = 1, type = "disk") =>
  cloud.call("POST", `volumes/${name}`, { type, zone: "a", sizeBytes })
const attach = (name: string, instance: string) => cloud.call("POST", `volumes/${name}/attach`, { instance })
const detach = (name: string, instance: string) => cloud.call("POST", `volumes/${name}/detach`, { instance })
const resize = (name: string, sizeBytes: number) => cloud.call("POST", `volumes/${name}/resize`, { sizeBytes })

beforeEach(() => {
  cloud = new FakeCloud()
  server = storageServer.start(cloud.context, {})
  create("disk")
  create("share", 1, "share")
})

test.each([
  [0, { sizeBytes: gibibyte }],
  [gibibyte + 1, { sizeBytes: 2 * gibibyte }],
  [16_384 * gibibyte, { sizeBytes: 16_384 * gibibyte }],
  [16_384 * gibibyte + 1, { code: "VolumeTooLarge" }],
  [Number.NaN, { code: "VolumeTooLarge" }],
])("a request for %d bytes gives %j", (size, body) => {
  expect([create("new", size), resize("disk", size)]).toMatchObject([{ body }, { body }])
})

test("a volume neither shrinks nor is created twice", () => {
  resize("disk", 5 * gibibyte)
  for (const response of [resize("disk", 1), create("disk"), cloud.call("GET", "volumes/disk")])
    expect(response?.body).toMatchObject({ sizeBytes: 5 * gibibyte })
})

test("detaching or deleting a missing volume succeeds", () => {
  expect([detach("missing", "a1")?.status, cloud.call("DELETE", "volumes/missing")?.status]).toEqual([200, 200])
})

test.each([
  ["missing", "a1", 404, "VolumeNotFound"],
  ["share", "a1", 400, "InvalidVolume"],
  ["disk", "b2", 404, "InstanceNotFound"],
  ["disk", "b1", 400, "ZoneMismatch"],
])("attaching %s to %s fails with %d %s", (volume, instance, status, code) => {
  expect(attach(volume, instance)).toMatchObject({ status, body: { code } })
})

test("a disk belongs to one instance, even a stopped one, until it is detached or the instance is terminated", () => {
  expect([attach("disk", "a2")?.status, attach("disk", "a2")?.status]).toEqual([200, 200])
  detach("disk", "a1")
  expect([attach("disk", "a1")?.status, cloud.call("DELETE", "volumes/disk")?.status]).toEqual([409, 409])
  detach("disk", "a2")
  expect(attach("disk", "a1")?.status).toBe(200)
  for (const machine of cloud.machines) machine.removed ||= machine.spec.name === "a1"
  expect(attach("disk", "a2")?.status).toBe(200)
})

test("an instance takes 16 disks", () => {
  for (let i = 0; i < 16; i++) {
    create(`d${i}`)
    expect(attach(`d${i}`, "a1")?.status).toBe(200)
  }
  expect([attach("disk", "a1")?.status, attach("disk", "a2")?.status]).toEqual([429, 200])
})

describe("the storage server", () => {
  function send(request: StorageRequest): readonly object[] {
    storageServer.handle(server, request, cloud.context)
    return cloud.takeSent()
  }
  const open = (volume: string, host: number) =>
    send({ type: "storage/open", volume, from: actorId(host as HostId, 1), tag: "" })
  const write = (volume: string, session: number, value: string | null) =>
    send({ type: "storage/write", volume, session, key: "data/a", value })
  const stored = (volume: string): unknown => cloud.files.get(`cloud/contents/${volume}/data/a`)

  test("opens a disk only for its instance, which cannot write once it is detached", () => {
    attach("disk", "a1")
    expect([...open("disk", 2), ...open("missing", 1)]).toMatchObject([
      { type: "storage/refused" },
      { type: "storage/refused" },
    ])
    expect(open("disk", 1)).toMatchObject([
      {
        session: 1,
        entries: [
          ["data/lost+found", {}],
          ["owner/lost+found", { mode: 0o700 }],
        ],
      },
    ])
    write("disk", 1, "kept")
    resize("disk", 2 * gibibyte)
    detach("disk", "a1")
    expect(cloud.takeSent()).toMatchObject([{ type: "volume-io/revoked", host: 1, session: 1 }])
    write("disk", 1, "late")
    expect(stored("disk")).toBe("kept")
  })

  test("a session ends when it is closed, or its host opens another", () => {
    for (const host of [1, 2, 1]) open("share", host)
    send({ type: "storage/close", volume: "share", session: 2 })
    for (const session of [3, 2, 1]) write("share", session, `from ${session}`)
    expect(stored("share")).toBe("from 3")
    write("share", 3, null)
    expect(stored("share")).toBeUndefined()
  })

  test.each([
    [0, [{ host: 1 }, { host: 2 }]],
    [1, [{ host: 1 }]],
  ])("a write %d µs after the round trip of another is sent to %j", (extra, receivers) => {
    for (const host of [1, 2]) open("share", host)
    cloud.now = 1e6
    expect(write("share", 1, "first")).toMatchObject([{ host: 2, value: "first" }])
    cloud.now += 2 * (storageLatency + 1) + extra
    expect(write("share", 2, "second")).toMatchObject(receivers)
  })

  test("a share's clients learn of its growth and its deletion, which erases its files", () => {
    open("share", 3)
    write("share", 1, "old")
    resize("share", 2 * gibibyte)
    cloud.call("DELETE", "volumes/share")
    expect(cloud.takeSent()).toMatchObject([
      { type: "volume-io/resized", sizeBytes: 2 * gibibyte },
      { type: "volume-io/revoked" },
    ])
    expect(cloud.call("GET", "volumes")?.body).toMatchObject({ items: [{ id: "disk" }] })
    create("share", 1, "share")
    expect(open("share", 3)).toMatchObject([{ entries: [["owner", { mode: 0o777 }]] }])
  })
})
