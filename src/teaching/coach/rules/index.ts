// The coach's rules, by the moment at which they are asked. The first one that has advice speaks.
import type { CommandRule, Rule } from "../situation.ts"
import { alreadyExists } from "./already-exists.ts"
import { blockedWait } from "./blocked-wait.ts"
import { brokenContext } from "./broken-context.ts"
import { busyTerminal } from "./busy-terminal.ts"
import { deletedEarlier } from "./deleted-earlier.ts"
import { deletedNeeded } from "./deleted-needed.ts"
import { duplicateKey } from "./duplicate-key.ts"
import { emptyResult } from "./empty-result.ts"
import { endlessCommand } from "./endless-command.ts"
import { immutableField } from "./immutable-field.ts"
import { kindlessCreate } from "./kindless-create.ts"
import { kubectlUsage } from "./kubectl-usage.ts"
import { kustomizeFlag } from "./kustomize-flag.ts"
import { localRedirect } from "./local-redirect.ts"
import { manifestMistake } from "./manifest-mistake.ts"
import { missingDockerfile } from "./missing-dockerfile.ts"
import { missingFile } from "./missing-file.ts"
import { missingRepository } from "./missing-repository.ts"
import { missingSeparator } from "./missing-separator.ts"
import { missingType } from "./missing-type.ts"
import { misspeltCommand } from "./misspelt-command.ts"
import { misspeltFlag } from "./misspelt-flag.ts"
import { misspeltImage } from "./misspelt-image.ts"
import { misspeltMachine } from "./misspelt-machine.ts"
import { misspeltName } from "./misspelt-name.ts"
import { misspeltProgram } from "./misspelt-program.ts"
import { misspeltType } from "./misspelt-type.ts"
import { misspeltValue } from "./misspelt-value.ts"
import { noSuchObject } from "./no-such-object.ts"
import { notStarted } from "./not-started.ts"
import { otherNamespace } from "./other-namespace.ts"
import { otherNode } from "./other-node.ts"
import { otherObject } from "./other-object.ts"
import { pastedText } from "./pasted-text.ts"
import { pausedClock } from "./paused-clock.ts"
import { placeholder } from "./placeholder.ts"
import { readsKeyboard } from "./reads-keyboard.ts"
import { replacedPod } from "./replaced-pod.ts"
import { rewound } from "./rewound.ts"
import { setImageUsage } from "./set-image-usage.ts"
import { shortenedName } from "./shortened-name.ts"
import { silentConnection } from "./silent-connection.ts"
import { singularPath } from "./singular-path.ts"
import { skippedCommand } from "./skipped-command.ts"
import { slowCommand } from "./slow-command.ts"
import { strayObject } from "./stray-object.ts"
import { toolUsage } from "./tool-usage.ts"
import { unappliedFile } from "./unapplied-file.ts"
import { unappliedManifest } from "./unapplied-manifest.ts"
import { unchanged } from "./unchanged.ts"
import { unfinishedLine } from "./unfinished-line.ts"
import { unresolvedName } from "./unresolved-name.ts"
import { unsavedFile } from "./unsaved-file.ts"
import { unsetVariable } from "./unset-variable.ts"
import { wholeCpus } from "./whole-cpus.ts"
import { workloadAsPod } from "./workload-as-pod.ts"
import { wrongBuildContext } from "./wrong-build-context.ts"
import { wrongContainer } from "./wrong-container.ts"
import { wrongMachine } from "./wrong-machine.ts"
import { yamlAsCommand } from "./yaml-as-command.ts"

/** While a command runs. */
export const whileRunning: readonly CommandRule[] = [
  unfinishedLine,
  busyTerminal,
  readsKeyboard,
  misspeltMachine,
  silentConnection,
]

/** While `kubectl delete` waits for an object to go. */
export const whileDeleting: readonly Rule[] = [deletedNeeded]

/** While a command runs for long, unless the learner is meant to investigate the cluster. */
export const whileBlocked: readonly Rule[] = [blockedWait]

/** Next, while a command runs for long. */
export const whileWaiting: readonly CommandRule[] = [endlessCommand, slowCommand]

/** When a command has ended: mistakes in the line itself, and in the files that it reads. */
export const aboutTheLine: readonly CommandRule[] = [
  pastedText,
  yamlAsCommand,
  placeholder,
  unfinishedLine,
  localRedirect,
  wrongMachine,
  otherNode,
  singularPath,
  unsetVariable,
  unsavedFile,
  misspeltProgram,
  misspeltMachine,
  misspeltCommand,
  missingSeparator,
  kindlessCreate,
  misspeltFlag,
  misspeltValue,
  kustomizeFlag,
  duplicateKey,
  manifestMistake,
  kubectlUsage,
  missingDockerfile,
  wrongBuildContext,
  missingFile,
]

/** Next, unless the learner is meant to investigate the cluster. */
export const aboutTheCluster: readonly Rule[] = [
  rewound,
  brokenContext,
  otherNamespace,
  unappliedManifest,
  shortenedName,
  workloadAsPod,
  deletedEarlier,
  skippedCommand,
  misspeltName,
  missingType,
  wrongContainer,
  emptyResult,
  alreadyExists,
  immutableField,
  notStarted,
  unresolvedName,
  misspeltImage,
  deletedNeeded,
  strayObject,
  otherObject,
  wholeCpus,
  noSuchObject,
  unchanged,
]

/** Last, the advice that a rule about the cluster could have made more specific. */
export const lastResorts: readonly CommandRule[] = [setImageUsage, misspeltType, missingRepository, toolUsage]

/** Some seconds after a command of the learner's own has ended. */
export const aboutEffects: readonly Rule[] = [misspeltImage, replacedPod, pausedClock]

/** The same during a task, whose check explains by itself what is wrong in the cluster. */
export const aboutEffectsInTask: readonly Rule[] = [replacedPod, pausedClock]

/** Some seconds after a command that the lesson gave, whose effects are the lesson's subject. */
export const aboutGivenEffects: readonly Rule[] = [pausedClock]

/** When the page has moved to the past, or the learner has asked whether the task is done. */
export const aboutTheTask: readonly Rule[] = [rewound, unappliedManifest, unappliedFile]
