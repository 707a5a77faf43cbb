import type { ReactNode } from "react"
import { pace } from "../../../cluster/engine/connection.ts"
import { closeEndQuestion } from "../../../view-state/end-question.ts"
import { Button } from "../../../widgets/button.tsx"
import { Window } from "../../../widgets/window.tsx"
import { fastForwardSpeed } from "../runner/actions.ts"
import { attemptText } from "./text.ts"

/** Asks before a fast-forward that can end an exam or an assigned run. A skip has the `speed` 1. */
export function EndQuestion({ speed }: { readonly speed: number }): ReactNode {
  const confirm = (): void => {
    closeEndQuestion()
    pace(true, speed > 1 ? speed : fastForwardSpeed, true)
  }
  return (
    <Window
      title={attemptText("fastForward>title")}
      about={attemptText("fastForward>about")}
      className="w-[min(460px,calc(100vw-24px))]"
      testId="end-question"
      close={closeEndQuestion}
    >
      <div className="mt-4 flex flex-wrap justify-end gap-2">
        <Button variant="primary" onClick={closeEndQuestion}>
          {attemptText("fastForward>decline")}
        </Button>
        <Button variant="secondary" onClick={confirm}>
          {attemptText("fastForward>confirm")}
        </Button>
      </div>
    </Window>
  )
}
