import { describe, expect, it } from "vitest"
import { minutes, seconds, type Micros } from "../../core/base/time.ts"
import { correlate, emptyCorrelation, type Correlation, type EventDraft } from "./event-correlation.ts"

const about = (
  name: string,
  message: string,
  reason = "BackOff",
  type: EventDraft["type"] = "Warning",
): EventDraft => ({
  involved: { apiVersion: "v1", kind: "Pod", namespace: "default", name, uid: `uid-of-${name}` },
  type,
  reason,
  message,
})

/** Returns a function that correlates an event and describes the result. New events are numbered. */
function correlator(correlation: Correlation = emptyCorrelation()): (draft: EventDraft, now: Micros) => string {
  let names = 0
  return (draft, now) => {
    const result = correlate(correlation, draft, `T+${now / 1_000_000}`, now, () => `event-${++names}`)
    return result
      ? `${result.observed.name} x${result.observed.count} since ${result.observed.first}: ${result.draft.message}`
      : "nothing"
  }
}

describe("event correlation", () => {
  it("counts identical events for the same object", () => {
    const emit = correlator()
    expect([
      emit(about("web", "one"), seconds(0)),
      emit(about("web", "one"), seconds(7)),
      emit(about("db", "one"), seconds(8)),
      emit(about("web", "two"), seconds(9)),
      emit(about("web", "one"), seconds(10)),
    ]).toEqual([
      "event-1 x1 since T+0: one",
      "event-1 x2 since T+0: one",
      "event-2 x1 since T+8: one",
      "event-3 x1 since T+9: two",
      "event-1 x3 since T+0: one",
    ])
  })

  it("combines events from the tenth distinct message of a reason, until a ten-minute gap", () => {
    const emit = correlator()
    const result = Array.from({ length: 12 }, (_, n) => emit(about("web", `message ${n}`), seconds(n)))
    expect(result.slice(8)).toEqual([
      "event-9 x1 since T+8: message 8",
      "event-10 x1 since T+9: (combined from similar events): message 9",
      "event-10 x2 since T+9: (combined from similar events): message 10",
      "event-10 x3 since T+9: (combined from similar events): message 11",
    ])
    expect(emit(about("web", "another reason", "Killing"), seconds(13))).toBe("event-11 x1 since T+13: another reason")
    expect(emit(about("web", "after a pause"), (seconds(12) + minutes(10)) as Micros)).toBe(
      "event-12 x1 since T+612: after a pause",
    )
  })

  it("allows a burst of 25 events per object and type, then one every five minutes", () => {
    const emit = correlator()
    const result = Array.from({ length: 27 }, () => emit(about("web", "one"), seconds(1)))
    expect(result.slice(24)).toEqual(["event-1 x25 since T+1: one", "nothing", "nothing"])
    expect(emit(about("db", "one"), seconds(1))).toBe("event-2 x1 since T+1: one")
    expect(emit(about("web", "it goes on", "Pulled", "Normal"), seconds(1))).toBe("event-3 x1 since T+1: it goes on")
    // Suppressed events are still counted.
    expect(emit(about("web", "one"), (seconds(1) + minutes(5)) as Micros)).toBe("event-1 x28 since T+1: one")
    expect(emit(about("web", "one"), (seconds(2) + minutes(5)) as Micros)).toBe("nothing")
  })
})
