# Orca loads this file when it starts. It writes each utterance to a file, in place of a speech synthesiser.
# Its debug log, which says why it discarded a message, goes to another file.
import os
import time

from orca import braille, debug, settings, speech

settings.enableKeyEcho = False
settings.enableSound = False
speech.init = speech.sayAll = braille.init = lambda *_args, **_options: False

utterances = open(os.environ["ORCA_UTTERANCES"], "a", buffering=1)
log = open(os.environ["ORCA_LOG"], "a", buffering=1)


def keep_utterance(_level, text="", _timestamp=False):
    print(f"{time.time():.2f}", text, file=log)
    if str(text).startswith("SPEECH OUTPUT:"):
        print(" ".join(str(text).split()), file=utterances)


debug.println = keep_utterance
