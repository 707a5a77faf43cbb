import { ArrowLeft, CircleHelp, RotateCw } from "lucide-react"
import { useEffect, useRef, type ReactNode } from "react"
import { useStore } from "zustand"
import { lineText, textOf } from "../../../messages/format.ts"
import type { Explanation } from "../../../teaching/why/contract.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { usePolicy } from "../../cluster/engine/policy.ts"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import type { WhyQuestion } from "../../view-state/why-question.ts"
import { ChainView } from "./chain.tsx"
import { LivePath } from "./live-path.tsx"
import { Reasons } from "./reasons.tsx"
import { useExplanation } from "./use-explanation.ts"
import { useObjectPath } from "./use-object-path.ts"
import { endOf, leadingTrack, type Path } from "../../../worker/protocol/path.ts"
import { closeWhy } from "../../view-state/settings.ts"
import { causeVisit } from "./cause-visit.ts"

/** The explanation for a question, shown in place of the inspector. */
export function WhyPanel({ asked }: { readonly asked: WhyQuestion | "nothing" }) {
  const t = useText()
  const { level } = usePolicy()
  const heading = useRef<HTMLHeadingElement>(null)
  // Focus the heading, so that keyboard users continue here and screen readers announce the question.
  useEffect(() => heading.current?.focus(), [asked])
  return (
    <section
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
      tabIndex={0}
      aria-label={t("why>title")}
      className="h-full overflow-y-auto px-4 pt-2 pb-6 outline-offset-[-2px] compact:px-3"
      data-testid="why"
    >
      <button
        type="button"
        className="-ml-1.5 flex items-center gap-1 rounded px-1.5 py-0.5 text-small text-muted hover:bg-hover hover:text-text"
        onClick={closeWhy}
        data-testid="why-back"
      >
        <ArrowLeft size={13} aria-hidden="true" />
        {t("why>back")}
      </button>
      <h2
        ref={heading}
        tabIndex={-1}
        className="mt-1 text-[15px] leading-6 font-semibold break-words outline-none"
        data-testid="why-question"
      >
        {asked === "nothing" ? t("why>title") : t(asked.say, asked.about)}
      </h2>
      {level === "Commands" ? (
        <Note>{t("knowledge>hiddenWhy")}</Note>
      ) : asked === "nothing" ? (
        <Note>{t("why>nothingChosen")}</Note>
      ) : (
        <Answer key={JSON.stringify([asked.question, level])} asked={asked} />
      )}
    </section>
  )
}

const Note = ({ children }: { readonly children: ReactNode }) => <p className="mt-3 text-muted">{children}</p>

function Answer({ asked }: { readonly asked: WhyQuestion }) {
  const { question } = asked
  // It needs no replay, so it is there before the chains of causes.
  const path = useObjectPath(question.type === "object" ? question.key : undefined)
  const isVisiting = useStore(causeVisit, (visit) => visit.isVisiting)
  return (
    <>
      {path && !isVisiting && (
        <div className="mt-2 mb-4 border-b border-line pb-4">
          <LivePath path={path} />
        </div>
      )}
      <Causes
        asked={asked}
        said={path && !isVisiting ? sentencesShownBy(path) : []}
        stage={path ? stageOf(path) : ""}
      />
    </>
  )
}

/** Where each track ends. */
const stageOf = ({ tracks }: Path): string => tracks.map((track) => endOf(track)?.name ?? "complete").join()

function sentencesShownBy(path: Path): readonly string[] {
  const track = leadingTrack(path)
  const sentences = (track && endOf(track)?.sentences) ?? []
  return sentences.flatMap((each) => (typeof each === "string" ? [] : each.say))
}

interface CausesProps {
  readonly asked: WhyQuestion
  /** The keys of the sentences that a path above has given. */
  readonly said: readonly string[]
  readonly stage: string
}

function Causes({ asked, said, stage }: CausesProps) {
  const t = useText()
  const { state, explanation, askedAt, again } = useExplanation(asked.question, stage)
  switch (state) {
    case "asked":
      return null
    case "slow":
      return <Loading words={t("why>reading")} />
    case "very slow":
      return <Loading words={t("why>rerunning")} />
    case "lost":
    case "interrupted":
      return (
        <>
          <Note>{t(state === "lost" ? "why>failed" : "why>interrupted")}</Note>
          <AskAgain again={again} />
        </>
      )
    case "answered":
      return (
        <>
          <QuestionTime at={askedAt} again={again} />
          {explanation ? (
            <ExplanationView
              explanation={{
                ...explanation,
                causes: explanation.causes.filter(({ say }, i) => i > 0 || !said.includes(say)),
              }}
            />
          ) : (
            <Nothing />
          )}
        </>
      )
  }
}

function Loading({ words }: { readonly words: string }) {
  return (
    <output className="mt-3 flex items-center gap-2 text-muted" data-testid="why-reading">
      <RotateCw size={13} aria-hidden="true" className="animate-spin" />
      {words}
    </output>
  )
}

function AskAgain({ again }: { readonly again: () => void }) {
  const t = useText()
  return (
    <button
      type="button"
      className="rounded text-small text-accent hover:underline"
      onClick={again}
      data-testid="why-again"
    >
      {t("why>again")}
    </button>
  )
}

/** The time of the explanation, with a Refresh button once the time has changed. */
function QuestionTime({ at, again }: { readonly at: number; readonly again: () => void }) {
  const t = useText()
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const elsewhere = useWorld(({ now }) => Math.floor(now / 1_000_000) !== Math.floor(at / 1_000_000))
  return (
    <p className="mt-0.5 flex gap-2 text-small text-muted">
      {t("why>askedAt", { time: clockText(epoch, at as never) })}
      {elsewhere && <AskAgain again={again} />}
    </p>
  )
}

function Nothing() {
  const t = useText()
  return (
    <div className="mt-6 flex flex-col items-center gap-2 px-4 text-center" data-testid="why-nothing">
      <CircleHelp size={18} aria-hidden="true" className="text-muted" />
      <p className="font-medium">{t("why>nothing")}</p>
      <p className="max-w-72 text-muted">{t("why>nothingHint")}</p>
    </div>
  )
}

/**
 * Shows what the object is waiting for (`blockers`), followed by the chains of causes. The blockers come first because
 * the user can act on them.
 */
function ExplanationView({
  explanation: { chains, causes, blockers, notes, checked },
}: {
  readonly explanation: Explanation
}) {
  const t = useText()
  const nonEmptyChains = chains.filter(({ sentences }) => sentences.length > 0)
  if (nonEmptyChains.length + blockers.length + notes.length + checked.length === 0) return <Nothing />
  return (
    <>
      {causes.length > 0 && (
        <Part title={t("why>causes")}>
          <ul className="grid gap-1.5 font-medium" data-testid="why-causes">
            {causes.map((cause) => (
              <li key={lineText(cause)} className="break-words">
                {lineText(cause)}
              </li>
            ))}
          </ul>
        </Part>
      )}
      {blockers.length > 0 && (
        <Part title={t("why>waits")}>
          <Reasons reasons={blockers} top />
        </Part>
      )}
      {notes.length > 0 && (
        <Part title={t("why>notes")}>
          <Reasons reasons={notes} />
        </Part>
      )}
      {nonEmptyChains.map((chain) => (
        <Part key={chain.titleKey} title={textOf(chain.titleKey)}>
          <ChainView chain={chain} />
        </Part>
      ))}
      {blockers.length === 0 && checked.length > 0 && (
        <Part title={t("why>checkedTitle")}>
          <ul className="grid list-disc gap-1 pl-4 text-muted" data-testid="why-checked">
            {checked.map((check) => (
              <li key={check}>{t(`why>checked>${check}`)}</li>
            ))}
          </ul>
        </Part>
      )}
    </>
  )
}

function Part({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section className="mt-4">
      <h3 className="mb-1.5 text-small font-semibold text-muted">{title}</h3>
      {children}
    </section>
  )
}
