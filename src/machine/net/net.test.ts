import { describe, expect, it } from "vitest"
import { millis, minutes, seconds, type Micros } from "../../core/base/time.ts"
import { clientHost, EchoWorld, serverHost } from "../../dev/testing/echo.ts"

const cut = { from: ["client-host"], to: ["server-host"], effect: { type: "partition" } } as const

function connected(seed = 1): EchoWorld {
  const net = new EchoWorld(seed)
  net.send(clientHost, { type: "dial" })
  net.send(clientHost, { type: "call", n: 0 })
  net.world.run(seconds(1))
  return net
}

const errorsOf = (net: EchoWorld): string[] =>
  net
    .received(clientHost, "failed")
    .map(([, delivery]) => (delivery.type === "failed" ? `${delivery.error.code}: ${delivery.error.message}` : ""))

describe("a call", () => {
  it("takes the link's latency twice: at least 600 ms over a link of 300 ms", () => {
    const net = connected()
    net.rule({
      from: ["*"],
      to: ["*"],
      effect: { type: "latency", extraMicros: millis(300), jitterMicros: 0 as Micros },
    })
    net.world.run(seconds(2))
    net.send(clientHost, { type: "call", n: 1 })
    net.world.run(seconds(5))
    const [at] = net.received(clientHost, "response").at(-1) ?? [0]
    expect(at - seconds(2)).toBeGreaterThanOrEqual(millis(600))
    expect(at - seconds(2)).toBeLessThan(millis(602))
  })

  it("is refused by a closed port, and times out on an unused address", () => {
    const net = new EchoWorld()
    net.fault("process/stop", serverHost)
    net.send(clientHost, { type: "dial" })
    net.send(clientHost, { type: "call", n: 1 })
    net.world.run(seconds(1))
    expect(errorsOf(net)).toEqual(["refused: dial tcp 10.0.0.2:80: connect: connection refused"])
    net.send(clientHost, { type: "dial", address: "10.0.0.99" })
    net.send(clientHost, { type: "call", n: 2 })
    net.world.run(seconds(40))
    expect(errorsOf(net)[1]).toBe("timeout: dial tcp 10.0.0.99:80: i/o timeout")
  })

  it("fails at its deadline", () => {
    const net = connected()
    net.fault("process/hang", serverHost)
    net.send(clientHost, { type: "call", n: 1, timeout: seconds(10) })
    net.world.run(seconds(20))
    expect(errorsOf(net)).toEqual(["deadline: context deadline exceeded"])
    expect(net.received(clientHost, "failed")[0]?.[0]).toBeCloseTo(seconds(11), -5)
  })

  it("fails at once if the peer process exits, and after a ping timeout if its host crashes", () => {
    const killed = connected()
    killed.send(clientHost, { type: "stream", n: 1 })
    killed.world.run(seconds(2))
    killed.fault("process/kill", serverHost)
    killed.world.run(seconds(3))
    expect(errorsOf(killed)).toEqual(["closed: EOF"])
    const crashed = connected()
    crashed.send(clientHost, { type: "stream", n: 1 })
    crashed.world.run(seconds(2))
    crashed.fault("host/crash", serverHost)
    crashed.world.run(seconds(46))
    expect(errorsOf(crashed)).toEqual([])
    crashed.world.run(seconds(48))
    expect(errorsOf(crashed)).toEqual(["lost: http2: client connection lost"])
  })

  it("gets a reset from a host that has restarted", () => {
    const net = connected()
    net.fault("host/restart", serverHost)
    net.world.run(seconds(5))
    net.send(clientHost, { type: "call", n: 1 })
    net.world.run(seconds(6))
    expect(errorsOf(net)[0]).toMatch(/^reset: /)
  })
})

describe("a connection", () => {
  const itemsOf = (net: EchoWorld): unknown[] =>
    net.received(clientHost, "chunk").flatMap(([, delivery]) => (delivery.type === "chunk" ? delivery.items : []))
  const numbersTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1)
  /** Streams 200 items over a link that loses `percent` of the server's packets. */
  const lossy = (seed: number, percent: number): EchoWorld => {
    const net = connected(seed)
    net.send(clientHost, { type: "stream", n: 1 })
    net.world.run(seconds(1.5))
    net.rule({ from: ["server-host"], to: ["*"], oneWay: true, effect: { type: "loss", percent } })
    for (let n = 1; n <= 200; n++) net.send(serverHost, { type: "push", n })
    net.world.run(minutes(5))
    return net
  }

  it("delivers everything in order, exactly once, through loss and jitter", () => {
    expect(itemsOf(lossy(5, 30))).toEqual(numbersTo(200))
  })

  it("delivers a prefix in order, exactly once, when heavy loss breaks the connection", () => {
    for (let seed = 1; seed <= 10; seed++) {
      const net = lossy(seed, 85)
      const items = itemsOf(net)
      expect(items).toEqual(numbersTo(items.length))
      if (items.length < 200) expect(errorsOf(net)).toEqual(["lost: http2: client connection lost"])
    }
  })

  it("delivers uploads in order, exactly once, through loss, until the stream ends", () => {
    const net = connected(5)
    net.send(clientHost, { type: "stream", n: 1 })
    net.rule({ from: ["client-host"], to: ["*"], oneWay: true, effect: { type: "loss", percent: 30 } })
    for (let n = 1; n <= 100; n++) net.send(clientHost, { type: "upload", n })
    net.world.run(minutes(5))
    const uploads = net.received(serverHost, "upload").map(([, delivery]) => delivery)
    expect(uploads.flatMap((delivery) => (delivery.type === "upload" ? delivery.items : []))).toEqual(numbersTo(100))
    const [opened] = uploads
    net.send(clientHost, { type: "cancel", ...(opened?.type === "upload" ? { handle: opened.handle } : {}) })
    net.send(clientHost, { type: "upload", n: 101 })
    net.world.run(minutes(6))
    expect([net.received(serverHost, "cancelled").length, net.received(serverHost, "upload").length]).toEqual([1, 100])
  })

  it("loses pending uploads when it breaks, and notifies both sides", () => {
    const net = connected()
    net.send(clientHost, { type: "stream", n: 1 })
    net.world.run(seconds(2))
    net.rule(cut)
    net.send(clientHost, { type: "upload", n: 1 })
    net.world.run(minutes(10))
    expect(net.received(serverHost, "upload")).toEqual([])
    expect([errorsOf(net), net.received(serverHost, "cancelled").length]).toEqual([
      ["lost: http2: client connection lost"],
      1,
    ])
  })

  it("delivers messages held up by a short partition once it heals", () => {
    const net = connected()
    net.send(clientHost, { type: "stream", n: 1 })
    net.world.run(seconds(2))
    net.rule(cut)
    net.send(serverHost, { type: "push", n: 1 })
    net.send(serverHost, { type: "push", n: 2 })
    net.world.run(seconds(12))
    expect(net.received(clientHost, "chunk")).toEqual([])
    net.heal()
    net.world.run(seconds(30))
    expect(
      net.received(clientHost, "chunk").flatMap(([, delivery]) => (delivery.type === "chunk" ? delivery.items : [])),
    ).toEqual([1, 2])
  })

  it("applies a stream's timeout only to its first response", () => {
    const net = connected()
    net.send(clientHost, { type: "stream", n: 1, timeout: seconds(10) })
    net.world.run(seconds(30))
    net.send(serverHost, { type: "push", n: 1 })
    net.world.run(seconds(31))
    expect(errorsOf(net)).toEqual([])
    expect(net.received(clientHost, "chunk")).toHaveLength(1)
  })

  it("delivers a process's last messages before its EOF", () => {
    for (let seed = 1; seed <= 20; seed++) {
      const net = connected(seed)
      net.send(clientHost, { type: "stream", n: 1 })
      net.world.run(seconds(2))
      net.rule({
        from: ["*"],
        to: ["*"],
        effect: { type: "latency", extraMicros: 0 as Micros, jitterMicros: millis(50) },
      })
      net.send(serverHost, { type: "push", n: 1 })
      net.fault("process/kill", serverHost)
      net.world.run(seconds(3))
      expect(net.received(clientHost, "chunk")).toHaveLength(1)
      expect(errorsOf(net)).toEqual(["closed: EOF"])
    }
  })

  it("resumes soon after 100% packet loss ends, without waiting out every retransmission", () => {
    const net = connected()
    net.send(clientHost, { type: "stream", n: 1 })
    net.world.run(seconds(2))
    net.rule({ from: ["*"], to: ["*"], effect: { type: "loss", percent: 100 } })
    net.send(serverHost, { type: "push", n: 1 })
    net.world.run(seconds(12))
    net.heal()
    net.send(serverHost, { type: "push", n: 2 })
    net.world.run(seconds(30))
    expect(
      net.received(clientHost, "chunk").flatMap(([, delivery]) => (delivery.type === "chunk" ? delivery.items : [])),
    ).toEqual([1, 2])
    expect(errorsOf(net)).toEqual([])
  })

  it("still receives during a one-way partition, until its ping times out", () => {
    const net = connected()
    net.send(clientHost, { type: "stream", n: 1 })
    net.world.run(seconds(2))
    net.rule({ ...cut, oneWay: true })
    net.send(serverHost, { type: "push", n: 1 })
    net.world.run(seconds(3))
    expect(net.received(clientHost, "chunk")).toHaveLength(1)
    net.world.run(seconds(60))
    expect(errorsOf(net)).toEqual(["lost: http2: client connection lost"])
  })

  it("stays open for a client that only receives", () => {
    const net = connected()
    net.send(clientHost, { type: "stream", n: 1 })
    for (let i = 1; i <= 40; i++) {
      net.world.run(seconds(10 * i))
      net.send(serverHost, { type: "push", n: i })
    }
    net.world.run(seconds(401))
    expect(net.received(clientHost, "chunk").length).toBe(40)
    expect(errorsOf(net)).toEqual([])
  })

  it("is closed by the server when its client vanishes", () => {
    const net = connected()
    net.send(clientHost, { type: "stream", n: 1 })
    net.world.run(seconds(2))
    net.fault("host/crash", clientHost)
    net.world.run(seconds(160))
    expect(net.received(serverHost, "cancelled")).toHaveLength(1)
    expect(net.received(serverHost, "broken")).toHaveLength(1)
  })
})

describe("a datagram", () => {
  const sent = 400
  const answers = (net: EchoWorld): number => {
    for (let n = 0; n < sent; n++) net.send(clientHost, { type: "say", n })
    net.world.run(seconds(5))
    return net.received(clientHost, "datagram").length
  }

  it("arrives on a good link, and is silently lost, duplicated or reordered on a bad one", () => {
    expect(answers(new EchoWorld())).toBe(sent)
    const lossy = new EchoWorld()
    lossy.rule({ from: ["*"], to: ["*"], effect: { type: "loss", percent: 20 } })
    const arrived = answers(lossy)
    expect(arrived).toBeGreaterThan(sent * 0.5)
    expect(arrived).toBeLessThan(sent * 0.8)
    const doubling = new EchoWorld()
    doubling.rule({
      from: ["client-host"],
      to: ["server-host"],
      oneWay: true,
      effect: { type: "duplicate", percent: 50 },
    })
    expect(answers(doubling)).toBeGreaterThan(sent * 1.3)
    const reordering = new EchoWorld()
    reordering.rule({
      from: ["client-host"],
      to: ["server-host"],
      oneWay: true,
      effect: { type: "reorder", percent: 10, byMicros: millis(50) },
    })
    answers(reordering)
    const order = reordering
      .received(clientHost, "datagram")
      .map(([, delivery]) => (delivery as unknown as { payload: number }).payload)
    expect(order).not.toEqual(order.toSorted((a, b) => a - b))
  })
})
