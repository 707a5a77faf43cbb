import { useEffect, useState } from "react"
import { useBoard } from "./board-store.ts"

const tickMillis = 10_000

/** The time by the server's clock. It is exact enough for whole minutes. */
export function useServerTime(): number {
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), tickMillis)
    return () => clearInterval(timer)
  }, [])
  return now + useBoard(({ clockOffset }) => clockOffset)
}
