package dev.garrison.tools.detox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.runner.cli.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DetoxRequestTest {
  private static DetoxRequest parse(String words) {
    return DetoxRequest.of(Translation.SYNTAX.parse(words.split(" ")));
  }

  /** What the runner reads from a command line. */
  private static Request.Action read(List<String> words) {
    return Request.parse(words.toArray(String[]::new)).action();
  }

  @Test
  void defaultsAreThePublishedOnes() {
    DetoxRequest request = parse("-n 11");
    assertEquals("runner", request.program());
    assertEquals(
        "--experiment mnist,model:lenet,batch-size:128 --nb-workers 10 --nb-decl-byz-workers 2"
            + " --seed 1 --optimizer momentum,momentum:0.5 --learning-rate fixed,initial-rate:0.01"
            + " --assignment groups,size:5 --pre-aggregators vote --aggregator average"
            + " --attack reverse --nb-real-byz-workers 2 --byzantine-placement anew"
            + " --until-step 10000 --evaluation-delta 50 --checkpoint-delta 50"
            + " --checkpoint-period -1 --checkpoint-keep 202 --checkpoint-dir output/models",
        String.join(" ", request.words()));
  }

  /** The words on the right are in the runner's command line, which it reads as the same run. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "--approach baseline | mnist,model:lenet,batch-size:2 | --aggregator average",
        "--approach baseline --mode normal | --seed 1 | --aggregator average",
        "--approach baseline --mode geometric_median | --seed 1 | --aggregator geometric-median",
        "--approach baseline --mode coord-median | --seed 1 | --aggregator median",
        "--approach baseline --mode krum | --seed 1 | --aggregator krum",
        "--approach baseline --mode multi-krum | --seed 1 | --aggregator multi-krum",
        "--approach baseline --mode bulyan | --seed 1 | --aggregator bulyan",
        "--approach baseline --mode sign-sgd | --seed 1 | --aggregator majority-vote",
        "--approach baseline --mode signSGD | --seed 1 | --aggregator majority-vote",
        "--approach maj_vote | mnist,model:lenet,batch-size:10"
            + " | --assignment groups,size:5 --pre-aggregators vote --aggregator average",
        "--approach draco --group-size 3 | mnist,model:lenet,batch-size:6"
            + " | --assignment groups,size:3 --pre-aggregators vote --aggregator average",
        "--mode maj_vote | batch-size:10 | vote --aggregator average",
        "--approach detox | --seed 1 | --pre-aggregators vote --aggregator median",
        "--approach draco-lite --bucket-size 3 | --assignment groups,size:5"
            + " | --pre-aggregators vote bucketing,buckets:3 --aggregator median",
        "--approach draco_lite --mode geometric_median --bucket-size 3 | --seed 1"
            + " | --pre-aggregators vote bucketing,buckets:3 --aggregator geometric-median",
        "--approach detox --mode multi-krum --bucket-size 3 | --seed 1"
            + " | --pre-aggregators vote --aggregator in-parts,rule:multi-krum",
        "--approach detox --mode bulyan | --seed 1 | --pre-aggregators vote --aggregator bulyan",
        "--approach detox --mode normal | --seed 1 | --pre-aggregators vote --aggregator average",
        "--approach cyclic | mnist,model:lenet,batch-size:2 | --assignment cyclic,s:2 --aggregator decode",
        "--err-mode constant | --nb-real-byz-workers 2 | --attack constant",
        "--err-mode random --worker-fail 1 | --nb-real-byz-workers 1 | --attack random",
        "--lis-simulation=simulate | --nb-real-byz-workers 2 | --attack little,z:1,sign:1,over:all",
        "--worker-fail 0 | --nb-decl-byz-workers 0 --seed 1 | --aggregator average --until-step",
        "--network ResNet18 --dataset Cifar10 | cifar10,model:cifar-resnet18,batch | --seed 1",
        "--network ResNet-152 --dataset CIFAR100 | cifar100,model:cifar-resnet152,b | --seed 1",
        "--network VGG13 --dataset SVHN | svhn,model:vgg13,batch-size:10 | --seed 1",
        "--network DenseNet --dataset Cifar10 | cifar10,model:densenet121,batch | --seed 1",
        "--data-dir a/b | batch-size:10,data-dir:(a/b) | --seed 1",
        "--seed 7 --lr 1e-4 | --seed 7 | initial-rate:1e-4",
        "--max-steps 120 --eval-freq 50 | --until-step 120 | --checkpoint-keep 4",
        // 60,000 examples, 10 at a time
        "--epochs 1 | --until-step 6000 | --seed 1",
        "--epochs 1 --max-steps 100 | --until-step 100 | --seed 1",
        "--epochs 1 --dataset SVHN | --until-step 7326 | --seed 1",
        "--train-dir out --overwrite | --checkpoint-dir out | --overwrite",
      })
  void printsTheRunnersCommandForIt(String words, String one, String other) {
    DetoxRequest request = parse("-n 16 --batch-size 30 --batch-of step " + words);
    String command = String.join(" ", request.words());
    assertTrue(command.contains(one), command);
    assertTrue(command.contains(other), command);
    assertEquals(new Request.Run(request.run()), read(request.words()));
  }

  @Test
  void theNumberOfProcessesIsOneMoreThanThatOfWorkers() {
    for (String words : List.of("-n 16", "-np 16", "--np 16", "-n=16", "--num-workers 15")) {
      assertEquals(15, parse(words + " --batch-size 30").run().population().workers(), words);
    }
  }

  @Test
  void aHostFileIsForTheDeployer(@TempDir Path folder) throws IOException {
    Path hosts = folder.resolve("hosts");
    Files.writeString(hosts, "a # the parameter server\nb\nc\nd:7001\n");
    String words = "--approach baseline --worker-fail 1 --batch-size 30 --hostfile " + hosts;
    DetoxRequest request = parse(words);
    assertEquals("deploy", request.program());
    ImmutableList<String> command = request.words();
    assertEquals(List.of("@" + hosts, "--runner"), command.subList(0, 2));
    // As the deployer completes it
    String runner = command.get(2) + " --server @" + hosts;
    assertEquals(new Request.Run(request.run()), read(List.of(runner.split(" "))));
    assertEquals(3, request.run().population().workers());
    assertEquals(6, parse(words + " -n 7").run().population().workers());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "--lr 1 | -n: missing; give the number of processes, one parameter server and P workers,"
            + " like -n 46",
        "-n 1 | -n: expected an integer >= 2, got \"1\"",
        "-n 3 --num-workers 2 | -n, --num-workers: give one of the two",
        "-n 46 --batch-of step | --batch-size 128: 9 groups cannot share it equally; give 126 or 135",
        "-n 46 --batch-of step --batch-size 4 | --batch-size 4: 9 groups cannot share it equally; give 9",
        "-n 46 --batch-of step --approach baseline"
            + " | --batch-size 128: 45 workers cannot share it equally; give 90 or 135",
        "-n 13 | --group-size 5: 12 workers are not whole groups; give -n 11 or -n 16",
        "-n 4 | --group-size 5: 3 workers are not whole groups; give -n 6",
        "-n 9 --group-size 4 | --group-size: expected an odd number, so that a vote has no tie,"
            + " got \"4\"",
        "-n 6 --worker-fail 5"
            + " | --worker-fail 5: expected fewer than the workers, 5: someone must be honest",
        "-n 6 --network AlexNet | --network: expected one of LeNet, FC, ResNet18, ResNet34,",
        "-n 6 --network ResNet19 | --network: expected one of LeNet, FC, ResNet18, ResNet34,"
            + " ResNet50, ResNet101, ResNet152, ResNet32, ResNet110, VGG11, VGG13, VGG16, VGG19,"
            + " DenseNet, got \"ResNet19\"; did you mean ResNet18?",
        "-n 6 --dataset ImageNet"
            + " | --dataset: expected one of MNIST, Cifar10, Cifar100, SVHN, got \"ImageNet\"",
        "-n 6 --approach mols | --approach: expected one of baseline, maj_vote, draco_lite, detox,"
            + " draco, cyclic, got \"mols\"",
        "-n 6 --mode median | --mode: expected one of normal, geometric_median, coord-median, krum,"
            + " multi-krum, bulyan, sign-sgd, maj_vote, got \"median\"",
        "-n 6 --approach baseline --mode maj_vote | --mode maj_vote: the baseline has no groups",
        "-n 6 --batch-of all | --batch-of: expected one of worker, step",
        "-n 6 --batch-s=0 | --batch-size: expected an integer >= 1",
        "-n 6 --err-mode foe"
            + " | --err-mode: expected one of rev_grad, constant, random, got \"foe\"",
        "-n 6 --lis-simulation yes"
            + " | --lis-simulation: expected one of simulate, None, got \"yes\"",
        "-n 6 --lr -1 | --lr: expected a number >= 0, got \"-1\"",
        "-n 6 --max-steps 0 | --max-steps: expected an integer >= 1, got \"0\"",
        "-n 6 --train-dir - | --train-dir: expected a folder, got \"-\"",
        "-n 6 --checkpoint-step 50 --overwrite"
            + " | --checkpoint-step, --overwrite: give one of the two",
        "--hostfile nowhere | --hostfile: cluster specification: @nowhere: no such file",
        "-n 6 --max-step 5 --lr | --lr: expected RATE, got nothing",
        "-n 6 --worker-fial 1 | unknown option --worker-fial; did you mean --worker-fail?",
      })
  void mistakesAreToldInOneLine(String words, String expected) {
    String message = assertThrows(UserException.class, () -> parse(words)).getMessage();
    assertTrue(message.startsWith(expected), message);
    assertEquals(1, message.lines().count(), message);
  }
}
