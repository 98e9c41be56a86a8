package io.kittenfs.e2e.doors;

import io.kittenfs.e2e.dev.SharedCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Terraform and OpenTofu keep their state in a cluster, and only one run at a time changes it. */
@EnabledOnOs(OS.LINUX)
class TerraformIT {
  @RegisterExtension static final SharedCluster CLUSTER = SharedCluster.withOneCopy();

  /** The resource is made once the file "continue" exists. */
  private static final String CONFIGURATION =
      """
      export TF_CLI_CONFIG_FILE=/dev/null CHECKPOINT_DISABLE=1 TF_IN_AUTOMATION=1
      cat >main.tf <<END
      terraform {
        backend "http" {
          address        = "$STATE"
          lock_address   = "$STATE"
          unlock_address = "$STATE"
          update_method  = "PUT"
        }
      }
      variable "name" {}
      resource "terraform_data" "kitten" {
        input            = var.name
        triggers_replace = var.name
        provisioner "local-exec" {
          command = "touch begun; until test -e continue; do sleep 0.1; done"
        }
      }
      END
      apply() { $TERRAFORM apply -no-color -input=false -auto-approve -var name=$1; }
      """;

  @TempDir private Path directory;

  @Test
  void locksAndStoresItsState() throws Exception {
    String program = "tofu";
    Programs.run(
        program,
        "cd '%s'; TERRAFORM=%s; STATE=%s/kv/%s/state\n"
                .formatted(directory, program, CLUSTER.get().master().url(), program)
            + CONFIGURATION
            + """
            $TERRAFORM init -no-color -input=false
            apply Tom &
            trap 'touch continue' EXIT
            until test -e begun; do sleep 0.1; done
            id=$(curl -fsS $STATE.lock | grep -o '"ID":"[^"]*' | cut -d '"' -f 4)

            fails apply Kitty >refusal 2>&1
            tr -s ' \\n' ' ' <refusal | grep "already locked: ID=$id"
            touch continue
            wait $!
            curl -fsS $STATE | grep Tom

            rm begun continue
            apply Kitty &
            until test -e begun; do sleep 0.1; done
            kill -9 $!
            fails apply Kitty
            id=$(curl -fsS $STATE.lock | grep -o '"ID":"[^"]*' | cut -d '"' -f 4)
            $TERRAFORM force-unlock -force $id
            touch continue
            apply Kitty
            curl -fsS $STATE | grep Kitty
            """);
  }
}
