import type { ReactNode } from "react"
import type { EndQuestion } from "../../../view-state/end-question.ts"
import { Button } from "../../../widgets/button.tsx"
import { Window } from "../../../widgets/window.tsx"
import { attemptText } from "./text.ts"

export const EndQuestionDialog = ({ about, answer }: EndQuestion): ReactNode => (
  <Window
    title={attemptText(`${about}>title`)}
    about={attemptText(`${about}>about`)}
    className="w-[min(460px,calc(100vw-24px))]"
    testId="end-question"
    close={() => answer(false)}
  >
    <div className="mt-4 flex flex-wrap justify-end gap-2">
      <Button variant="primary" onClick={() => answer(false)}>
        {attemptText(about === "replace" ? "replace>decline" : "keepWorking")}
      </Button>
      <Button variant="secondary" onClick={() => answer(true)}>
        {attemptText(`${about}>confirm`)}
      </Button>
    </div>
  </Window>
)
