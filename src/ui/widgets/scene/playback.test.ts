import { afterEach, beforeEach, describe, expect, test, vi } from "vitest"
import { paceOf, playSeconds } from "./pace.ts"
import { Playback } from "./playback.ts"

const axis = { from: 0, until: 60 }
const pace = paceOf(axis, [5], 30)

describe("the pace", () => {
  test("fits the whole run into the playing time, and converts both ways", () => {
    expect([pace.watchedAt(0), pace.watchedAt(60)]).toEqual([0, expect.closeTo(playSeconds)])
    for (const at of [-1, 4.2, 30, 59.9, 61]) expect(pace.timeAt(pace.watchedAt(at))).toBeCloseTo(at)
  })

  test("is slowest at the moment, and slower at a change than in a quiet time", () => {
    const [moment = 0, change = 0, quiet = 0] = [30, 5, 50].map((at) => pace.watchedAt(at + 1) - pace.watchedAt(at))
    expect(moment).toBeGreaterThan(change)
    expect(change).toBeGreaterThan(quiet)
  })
})

describe("the playhead", () => {
  function open({ prefersStill = false } = {}) {
    vi.stubGlobal("matchMedia", () => ({ matches: prefersStill }))
    const playback = new Playback()
    playback.show({ axis, pace, moment: 30 })
    playback.setVisibleShare(1)
    return { playback, state: () => playback.store.getState() }
  }

  beforeEach(() => {
    vi.useFakeTimers()
    vi.stubGlobal("requestAnimationFrame", (draw: (now: number) => void) => setTimeout(() => draw(Date.now()), 20))
    vi.stubGlobal("cancelAnimationFrame", clearTimeout)
  })
  afterEach(() => {
    vi.useRealTimers()
    vi.unstubAllGlobals()
  })

  test("plays once, shows the end, and then rests with nothing pending", () => {
    const { state } = open()
    vi.advanceTimersByTime(playSeconds * 1_000 + 500)
    expect(state()).toEqual({ mode: "playing", at: 60 })
    vi.advanceTimersByTime(2_000)
    expect(state()).toEqual({ mode: "resting", at: undefined })
    expect(vi.getTimerCount()).toBe(0)
  })

  test("stops out of view, and continues from there", () => {
    const { playback, state } = open()
    vi.advanceTimersByTime(3_000)
    const { at = 0 } = state()
    playback.setVisibleShare(0)
    expect(vi.getTimerCount()).toBe(0)
    playback.setVisibleShare(1)
    vi.advanceTimersByTime(150)
    expect(state().at).toBeGreaterThan(at)
    expect(state().at).toBeLessThan(at + 2)
  })

  test("moves in a few steps a second, on one clock that only runs while it does", () => {
    const { playback, state } = open()
    vi.advanceTimersByTime(1_000)
    const { clock } = state()
    const onChange = vi.fn()
    playback.store.subscribe(onChange)
    playback.setVisibleShare(0.5)
    vi.advanceTimersByTime(2_050)
    expect(onChange.mock.calls.length).toBeLessThanOrEqual(20)
    expect(state().clock).toBe(clock)
    const watched = (performance.now() - (clock?.origin ?? 0)) / 1_000
    playback.pause()
    expect(state()).toEqual({ mode: "paused", at: pace.timeAt(watched) })
  })

  test("starts by itself only if most of it is in view, but plays on request if any is", () => {
    const { playback, state } = open()
    playback.setVisibleShare(0.3)
    expect(vi.getTimerCount()).toBe(0)
    playback.play()
    vi.advanceTimersByTime(1_000)
    expect(state().at).toBeGreaterThan(0)
  })

  test("keeps its time for another run, and then replays it", () => {
    const { playback, state } = open()
    vi.advanceTimersByTime(6_000)
    const { at } = state()
    playback.replay()
    vi.advanceTimersByTime(900)
    expect(state().at).toBe(at)
    vi.advanceTimersByTime(200)
    expect(state()).toMatchObject({ mode: "playing", at: expect.closeTo(0, -1) })
  })

  test("stays where the reader has put it, also for another run", () => {
    const { playback, state } = open()
    playback.seek(12)
    playback.replay()
    expect(vi.getTimerCount()).toBe(0)
    expect(state()).toEqual({ mode: "paused", at: 12 })
  })

  test("with reduced motion, plays only on request", () => {
    const { playback, state } = open({ prefersStill: true })
    playback.replay()
    expect(vi.getTimerCount()).toBe(0)
    playback.play()
    vi.advanceTimersByTime(1_000)
    expect(state().at).toBeGreaterThan(0)
  })
})
