<!--
WARNING: THIS IS AN AUTO-GENERATED FILE. CHANGES TO IT ARE LIKELY TO BE
OVERWRITTEN AND LOST. Changes to this xml configuration should be made using:
  virsh edit oak
or other application using the libvirt API.
-->

<domstatus state='running' reason='booted' pid='1202'>
  <taint flag='custom-argv'/>
  <monitor path='/var/lib/libvirt/qemu/domain-1-oak/monitor.sock' type='unix'/>
  <vcpus>
    <vcpu id='0' pid='1207'/>
  </vcpus>
  <devices>
    <device alias='virtio-disk0'/>
    <device alias='net0'/>
    <device alias='shmem0'/>
    <device alias='net1'/>
    <device alias='serial0'/>
  </devices>
  <libDir path='/var/lib/libvirt/qemu/domain-1-oak'/>
  <channelTargetDir path='/run/libvirt/qemu/channel/1-oak'/>
  <memoryBackingDir path='/var/lib/libvirt/qemu/ram/1-oak'/>
  <cpu mode='custom' match='exact' check='none'>
    <model fallback='forbid'>qemu64</model>
  </cpu>
  <chardevStdioLogd/>
  <rememberOwner/>
  <nodename index='2'/>
  <fdset index='1'/>
  <blockjobs active='no'/>
  <agentTimeout>-2</agentTimeout>
  <domain type='qemu' id='1' xmlns:qemu='http://libvirt.org/schemas/domain/qemu/1.0'>
    <name>oak</name>
    <uuid>f467084d-56e6-4475-87ef-c6bd068ff841</uuid>
    <memory unit='KiB'>65536</memory>
    <currentMemory unit='KiB'>65536</currentMemory>
    <vcpu placement='static'>1</vcpu>
    <os>
      <type arch='x86_64' machine='pc-i440fx-7.2'>hvm</type>
      <kernel>/vm/oak/kernel</kernel>
      <initrd>/vm/oak/initrd</initrd>
      <cmdline>quiet console=ttyS0 tsc=reliable lpj=1000000 no_timer_check noapic pci=nomsi acpi=noirq i8042.nokbd reboot=t panic=5 bascule.address=192.0.2.223/24</cmdline>
      <boot dev='hd'/>
    </os>
    <features>
      <acpi/>
      <apic/>
    </features>
    <cpu mode='custom' match='exact' check='full'>
      <model fallback='forbid'>qemu64</model>
      <feature policy='require' name='hypervisor'/>
      <feature policy='require' name='lahf_lm'/>
    </cpu>
    <clock offset='utc'/>
    <on_poweroff>destroy</on_poweroff>
    <on_reboot>restart</on_reboot>
    <on_crash>destroy</on_crash>
    <pm>
      <suspend-to-mem enabled='no'/>
      <suspend-to-disk enabled='no'/>
    </pm>
    <devices>
      <emulator>/usr/bin/qemu-system-x86_64</emulator>
      <disk type='file' device='disk'>
        <driver name='qemu' type='qcow2' cache='none' io='native'/>
        <source file='/vm/oak/disk.before' index='2'>
          <privateData>
            <nodenames>
              <nodename type='storage' name='libvirt-2-storage'/>
              <nodename type='format' name='libvirt-2-format'/>
            </nodenames>
          </privateData>
        </source>
        <backingStore type='file' index='1'>
          <format type='raw'/>
          <source file='/vm/oak/disk.img'>
            <privateData>
              <nodenames>
                <nodename type='storage' name='libvirt-1-storage'/>
              </nodenames>
            </privateData>
          </source>
          <backingStore/>
        </backingStore>
        <target dev='vda' bus='virtio'/>
        <alias name='virtio-disk0'/>
        <address type='pci' domain='0x0000' bus='0x00' slot='0x03' function='0x0'/>
        <privateData>
          <qom name='/machine/peripheral/virtio-disk0/virtio-backend'/>
        </privateData>
      </disk>
      <controller type='usb' index='0' model='none'>
        <alias name='usb'/>
      </controller>
      <controller type='pci' index='0' model='pci-root'>
        <alias name='pci.0'/>
      </controller>
      <interface type='bridge'>
        <mac address='52:54:00:1c:79:d4'/>
        <source bridge='cluster-lan'/>
        <target dev='vnet0'/>
        <model type='virtio'/>
        <alias name='net0'/>
        <rom enabled='no'/>
        <address type='pci' domain='0x0000' bus='0x00' slot='0x02' function='0x0'/>
      </interface>
      <interface type='bridge'>
        <mac address='52:54:00:0f:ea:ae'/>
        <source bridge='br9'/>
        <target dev='vnet1'/>
        <model type='virtio'/>
        <alias name='net1'/>
        <address type='pci' domain='0x0000' bus='0x00' slot='0x04' function='0x0'/>
      </interface>
      <serial type='pty'>
        <source path='/dev/pts/0'/>
        <log file='/var/log/libvirt/qemu/oak-console.log' append='on'/>
        <target type='isa-serial' port='0'>
          <model name='isa-serial'/>
        </target>
        <alias name='serial0'/>
      </serial>
      <console type='pty' tty='/dev/pts/0'>
        <source path='/dev/pts/0'/>
        <log file='/var/log/libvirt/qemu/oak-console.log' append='on'/>
        <target type='serial' port='0'/>
        <alias name='serial0'/>
      </console>
      <input type='mouse' bus='ps2'>
        <alias name='input0'/>
      </input>
      <input type='keyboard' bus='ps2'>
        <alias name='input1'/>
      </input>
      <audio id='1' type='none'/>
      <memballoon model='none'/>
      <shmem name='a'>
        <model type='ivshmem-plain'/>
        <size unit='M'>1</size>
        <alias name='shmem0'/>
        <address type='pci' domain='0x0000' bus='0x00' slot='0x05' function='0x0'/>
      </shmem>
    </devices>
    <seclabel type='dynamic' model='dac' relabel='yes'>
      <label>+64055:+64055</label>
      <imagelabel>+64055:+64055</imagelabel>
    </seclabel>
    <qemu:commandline>
      <qemu:arg value='-object'/>
      <qemu:arg value='memory-backend-ram,id=memory,size=67117056'/>
      <qemu:arg value='-machine'/>
      <qemu:arg value='memory-backend=memory'/>
      <qemu:arg value='-m'/>
      <qemu:arg value='size=67117056b'/>
    </qemu:commandline>
  </domain>
</domstatus>
